import { RecordedLoss } from './raftRecord';

/** A position in an app's log. @public */
export interface LogPosition {
  /** 0 if the provider reports no epoch. */
  epoch: number;
  index: number;
}

/** A voter that has had the app's data. @public */
export interface RecordedMember {
  /** The member's ID, if it has reported one. */
  id?: string;
  /** Identifies what holds its data: PVCs, a pod, a container or a node. */
  storage: string;
  /**
   * The period in which it is known to have lacked the data, ISO 8601. Absent
   * once it has caught up.
   */
  lacked?: { since: string; until: string };
  /** Set if it lacks the data only because its storage cannot be found. */
  isMissing?: boolean;
}

/** The loss of a majority's data. @public */
export interface MajorityLoss extends RecordedLoss {
  /** The ordinals of the members that lost their data. */
  emptied: number[];
  /** The members that still have the storage from before the loss. */
  survivors: Array<{ ordinal: number; storage: string }>;
}

/**
 * Which members of an app with a member health provider have its data. Plain
 * data, so it can be stored as JSON.
 *
 * @public
 */
export interface MemberRecord {
  /** By ordinal. */
  members: Readonly<Record<number, RecordedMember>>;
  /** The number of voters, including those outside the StatefulSet. */
  voters?: number;
  /** What an emptied member must apply to have caught up. */
  committed?: LogPosition;
  /** Set until an operator accepts the loss. */
  lost?: MajorityLoss;
}
