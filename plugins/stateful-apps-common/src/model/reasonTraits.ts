import { FailureMode } from './failureModes';

/** What decisions in several places need to know about a status reason. */
type ReasonTrait =
  /** Too few voters are available for writes, whether or not the others can return. */
  | 'too-few-voters'
  /** The voters that a quorum needs cannot return with their data. */
  | 'quorum-lost'
  /** Only a restore brings the data back. */
  | 'data-lost'
  /** Acknowledged writes are gone, which a recovery must still say. */
  | 'tells-loss'
  /** Enough servers run, but they have no lasting leader. */
  | 'election-fails'
  /** Writes fail although the state can be `healing`, so pagers know the outage by its reason. */
  | 'healing-outage'
  /** A count of voters does not reflect it, so the failure tolerance would make the app sound healthy. */
  | 'tolerance-misleads'
  /** The API server gives no current facts about the app. */
  | 'facts-outdated'
  /** The next watch event or probe settles it, without an operator. */
  | 'awaits-facts';

/** Every reason has a row, so a new one does not compile until its traits are decided. */
const REASON_TRAITS: Record<FailureMode, readonly ReasonTrait[]> = {
  AssessmentFailed: [],
  ApiServerSlow: ['facts-outdated'],
  Unreadable: ['facts-outdated'],
  Deleting: [],
  ScaledToZero: [],
  ClustersMerged: ['tolerance-misleads'],
  TwoLeaders: [],
  AllLost: ['too-few-voters', 'quorum-lost', 'data-lost', 'tells-loss'],
  QuorumLost: ['too-few-voters', 'quorum-lost'],
  QuorumAway: ['too-few-voters', 'healing-outage'],
  RecreatedEmpty: ['data-lost', 'tolerance-misleads', 'tells-loss'],
  OutdatedDataLead: ['tolerance-misleads', 'tells-loss'],
  MajorityEmptied: ['tolerance-misleads', 'tells-loss'],
  VolumeLost: ['tolerance-misleads', 'tells-loss'],
  ExcludedReturned: [],
  WritesFailing: ['election-fails', 'tolerance-misleads'],
  NoLeader: ['election-fails'],
  NoPrimary: [],
  BootstrapExpectUnmet: [],
  CertificateExpired: ['tolerance-misleads'],
  VolumeTerminating: [],
  RolloutStuck: [],
  PendingByAntiAffinity: [],
  Unschedulable: [],
  VolumeUnavailable: [],
  ImagePullBackOff: [],
  CrashLoopBackOff: [],
  ContainerFails: [],
  PodNotCreated: [],
  TerminatingStuck: [],
  NotReady: [],
  MemberFailed: [],
  ReplicaNotFollowing: [],
  GhostPeer: [],
  EmptyVolume: [],
  MissingIndex: [],
  PageFails: [],
  SamePage: [],
  VolumeFull: [],
  VolumeResizeFailed: [],
  VolumeResizePending: [],
  VolumeUnconfirmed: ['tolerance-misleads'],
  NodeLost: [],
  Changing: ['awaits-facts'],
  ViewsDisagree: [],
  AccessPrevented: [],
  QuorumUnknown: [],
  MemberUnknown: [],
  StillLoading: ['awaits-facts'],
  Forming: [],
  Electing: ['healing-outage'],
  LeaveCutShort: [],
  Healing: [],
  Scaling: [],
  RollingUpdate: [],
  VolumeResizing: [],
  VolumeFilling: [],
  OperationStalled: [],
  OperationUnfinished: [],
  OperationRunning: [],
  Healthy: [],
};

/** Whether a reason has a trait. A reason that another release stored or sent may be unknown, and has none. */
export function hasTrait(
  reason: FailureMode | undefined,
  trait: ReasonTrait,
): boolean {
  return reason !== undefined && (REASON_TRAITS[reason] ?? []).includes(trait);
}

/** All reasons that have a trait. */
export function reasonsWith(trait: ReasonTrait): FailureMode[] {
  const reasons = Object.keys(REASON_TRAITS) as FailureMode[];
  return reasons.filter(reason => hasTrait(reason, trait));
}

/** Reasons that are shown without the failure tolerance. @internal */
export const WITHOUT_QUORUM: readonly string[] =
  reasonsWith('tolerance-misleads');

/** Reasons that only a restore resolves. @internal */
export const DATA_LOST: readonly string[] = reasonsWith('data-lost');

/** Reasons that have a quorum repair plan, even if its prechecks block it. @internal */
export const REPAIRABLE_REASONS: readonly string[] =
  reasonsWith('too-few-voters');
