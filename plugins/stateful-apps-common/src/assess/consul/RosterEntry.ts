import { RaftServerFacts } from '../../model';
import { IdentitySlot } from '../context/IdentitySlot';
import { AgreedGossip } from './gossip';
import { GossipObservation } from './GossipWord';

/** Everything that the views say about one Consul node. @internal */
export interface RosterEntry {
  nodeId?: string;
  name: string;
  /** Address in gossip, without the port. */
  address?: string;
  role: 'server' | 'client';
  build?: string;
  /** What gossip says of it, by the ordinal of the server that says so. */
  words: Map<number, GossipObservation>;
  gossip: AgreedGossip;
  /** Its line in the raft configuration. */
  raft?: RaftServerFacts;
  /** Identity whose present pod runs it. */
  slot?: IdentitySlot;
}
