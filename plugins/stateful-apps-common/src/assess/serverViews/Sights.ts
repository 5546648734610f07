import { GossipSight } from '../../model';

/** Who sees whom in gossip. @internal */
export interface GossipMatrix {
  /** Names of the members that are shown. */
  members: string[];
  /** What each server says of each of them, by its ordinal; servers that tell nothing are missing. */
  byServer: ReadonlyMap<number, GossipSight[]>;
  /** Client agents that are left out, as all servers see them alike. */
  otherClients: number;
}
