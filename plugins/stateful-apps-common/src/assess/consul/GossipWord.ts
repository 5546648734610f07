import { ConsulMemberFacts } from '../../model';

/** What one server's gossip says of one node. @internal */
export interface GossipObservation {
  status: ConsulMemberFacts['status'];
  /** Address at which that server knows the node, without the port. */
  address: string;
  /** When the server said so, milliseconds since the epoch. */
  at: number;
}
