import { RaftServerFacts } from '../../common';
import { IdentitySlot } from '../context';
import { AgreedGossip, GossipObservation } from './gossip';

/** Everything that the servers report about one Consul node. */
export interface RosterEntry {
  nodeId?: string;
  name: string;
  /** Address in gossip, without the port. */
  address?: string;
  role: 'server' | 'client';
  build?: string;
  /**
   * Gossip observations of the node, by the ordinal of the reporting server.
   */
  words: Map<number, GossipObservation>;
  gossip: AgreedGossip;
  /** Its entry in the Raft configuration. */
  raft?: RaftServerFacts;
  /** The replica whose current pod runs it. */
  slot?: IdentitySlot;
  /** The ordinal whose PVC has its data, if this StatefulSet never ran it. */
  leftover?: { ordinal: number; isCertain: boolean };
}
