import { PodTermination } from './Ending';

/** A server that was in raft, or may have been. @internal */
export interface KnownServer {
  /** Left out where it was never asked. */
  nodeId?: string;
  name: string;
  /** Where raft or gossip had it last, without the port. */
  host?: string;
  /** Of its pod, where nothing else tells of it. */
  ending?: PodTermination;
  /** Set where only gossip tells of it. */
  isGossip?: true;
}
