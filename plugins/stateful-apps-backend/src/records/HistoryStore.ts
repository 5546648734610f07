import { AppRef } from '@stateful-apps/backstage-plugin-common';
import {
  IdentityChange,
  IdentityIncarnations,
  MemberRecord,
  RaftRecord,
} from '@stateful-apps/backstage-plugin-common/internal';

/** The stored history of one StatefulSet's replicas. */
export interface AppHistory {
  /** The last observed incarnation of each ordinal. */
  incarnations: IdentityIncarnations;
  /** Newest last. */
  changes: IdentityChange[];
  /** Absent if no Raft state was seen. In `save`, also absent if unchanged. */
  raft?: RaftRecord;
  /** Absent without a member health provider. In `save`, also absent if unchanged. */
  memberRecord?: MemberRecord;
}

/** Persists replica history across backend restarts. */
export interface HistoryStore {
  /** The history of one StatefulSet. Empty if it was never seen. */
  load(cluster: string, setUid: string): Promise<AppHistory>;

  /** Inserts new records and updates existing ones. */
  save(
    ref: AppRef,
    setUid: string,
    history: AppHistory,
    seenAt: string,
  ): Promise<void>;

  /** Changes of one StatefulSet, newest first, at most `MAX_CHANGES`. */
  list(cluster: string, setUid: string): Promise<IdentityChange[]>;

  /**
   * Deletes changes older than `before` or beyond a StatefulSet's newest
   * `MAX_CHANGES`, and records last seen over a year before that time.
   */
  prune(before: string): Promise<void>;
}

/** How many changes are kept per StatefulSet. */
export const MAX_CHANGES = 200;
