import { ConsulMemberFacts } from '../../model';

/** The name of a query to a Consul server. @public */
export type ConsulOperation =
  | 'consul-status-leader'
  | 'consul-status-peers'
  | 'consul-agent-members'
  | 'consul-agent-self'
  | 'consul-raft-configuration'
  | 'consul-autopilot-health'
  | 'consul-autopilot-configuration'
  | 'consul-ca-roots';

/** The catalog's nodes and the gossip members, as one server reports them. @internal */
export interface NodesAndMembers {
  nodes: Array<{ name: string; id: string; address: string }>;
  members: ConsulMemberFacts[];
}
