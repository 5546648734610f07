import { ServerDifference } from '../../model';
import { RosterEntry } from '../consul/RosterEntry';
import { ServerView } from '../consul/ServerView.part';
import { GossipMatrix } from './Sights';

/** The views of all servers that answered, with what is looked up in them. @internal */
export interface Comparison {
  /** Views of one moment, in ordinal order: only they are compared. */
  views: readonly ServerView[];
  /** The leader, else the server with the longest log: the others are held against it. */
  reference?: ServerView;
  roster: readonly RosterEntry[];
  sights: GossipMatrix;
  /** Name of the server with this raft address; the address itself where nobody knows it. */
  nameAt(address: string): string;
}

/** Finds one kind of difference. @internal */
export type DifferenceCheck = (comparison: Comparison) => ServerDifference[];
