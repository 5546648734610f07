import {
  AppRef,
  IdentityChange,
  IdentityIncarnations,
  RaftRecord,
} from '@stateful-apps/backstage-plugin-common';

/** What is remembered of the identities of one StatefulSet. */
export interface AppHistory {
  /** What stood behind each ordinal when it was last seen. */
  incarnations: IdentityIncarnations;
  /** Newest last. */
  changes: IdentityChange[];
  /** Left out where no raft was seen, and in what is saved where it is as it was. */
  raft?: RaftRecord;
}

/** Keeps the history of identities beyond the life of the backend. */
export interface HistoryStore {
  /** What is remembered of one StatefulSet; empty for one never seen. */
  load(cluster: string, setUid: string): Promise<AppHistory>;

  /** Keeps what is new; what is known already is replaced by what is known better now. */
  save(
    ref: AppRef,
    setUid: string,
    history: AppHistory,
    seenAt: string,
  ): Promise<void>;

  /** Changes of one StatefulSet, newest first, at most `MAX_CHANGES`. */
  list(cluster: string, setUid: string): Promise<IdentityChange[]>;

  /** Forgets changes before an instant, of each StatefulSet all but the newest `MAX_CHANGES`, and what was not seen in the year before. */
  prune(before: string): Promise<void>;
}

/** Changes that are kept of one StatefulSet. */
export const MAX_CHANGES = 200;
