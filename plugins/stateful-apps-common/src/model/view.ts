import { AdviceCounts, AdviceReason } from './advice';
import { BackupStatus } from './backup';
import { OpenLoss, Protection } from './protection';
import { AppKindName, DetectedSetting } from './detected';
import { AppVerdict, HealthState, NextStep } from './health';
import { MemberHealthView } from './memberHealth';
import { OperationView } from './operation';
import { AppRef } from './ref';
import { AppDescription, RoleView, SiblingView } from './replication';
import { ResourceFreshness } from './resources';
import { SetView } from './setView';
import { SnapshotsView } from './snapshots';
import { ClaimView, Survival, VolumeView } from './volumeView';

/**
 * API responses. They are small and contain no secrets: environment values and
 * arguments appear only in `settings`. An unknown field is absent, and its
 * comment names the field with the reason. Derivable values are not repeated,
 * and only pods have UIDs, because UIDs do not compress. Timestamps are ISO
 * 8601, and sizes are bytes.
 *
 * A view of three replicas is sent (`sentView`) as at most 6 kB of JSON, or 1.5
 * kB with gzip while the app is healthy.
 */

/** @public */
export interface PodView {
  uid: string;
  phase: string;
  /** The reason of a waiting container, or else of the pod. */
  reason?: string;
  message?: string;
  ready: boolean;
  /**
   * Counted as in `kubectl get pods`: regular init containers count only until
   * the pod is initialized.
   */
  restarts: number;
  /** The image of the app's container, or else of the first. */
  image?: string;
  createdAt?: string;
  /** The deletion deadline, if the pod is being deleted. */
  deletionAt?: string;
  ip?: string;
  /**
   * Which of the StatefulSet's revisions the pod has.
   * @remarks `omitted: if the StatefulSet has only one revision, enum: [current, update, other]`
   */
  revision: 'current' | 'update' | 'only' | 'other';
  containers: string[];
}

/** @public */
export interface PlaceView {
  node: string;
  zone?: string;
  /** The node's Ready condition. Absent without permission to list nodes. */
  nodeReady?: 'True' | 'False' | 'Unknown';
}

/** Whether a replica's DNS name (see `dnsNameOf`) resolves. @public */
export interface DnsView {
  /** @remarks `enum: ['no', unknown]` */
  resolvable: 'yes' | 'no' | 'unknown';
  /** Why, in one sentence, unless `yes`. */
  why?: string;
}

/** @public */
export interface MemberView {
  /** @remarks `omitted: if it equals the replica's name` */
  name: string;
  /** The gossip address. Omitted if it equals the pod's IP. */
  address?: string;
  nodeId?: string;
  role: 'server' | 'client';
  gossip: 'alive' | 'leaving' | 'left' | 'failed' | 'unknown';
  raft?: 'leader' | 'follower' | 'candidate' | 'none' | 'unknown';
  voter?: boolean;
  lastIndex?: number;
  lastTerm?: number;
  /** @remarks `type: number, minimum: 0` */
  lastContactMs?: number;
  build?: string;
  /** Ordinals of the servers that see this member alive. */
  seenAliveBy?: number[];
  /** Why some of its fields are unknown. */
  error?: string;
  /** When it was last queried, in whole seconds. */
  probedAt?: string;
}

/** @public */
export interface PageView {
  /** The requested path. Default: `/`. */
  path?: string;
  /** @remarks `type: integer` */
  status?: number;
  title?: string;
  /** @remarks `pattern: '^[0-9a-f]{64}$'` */
  sha256?: string;
  bytes?: number;
  /**
   * How the page compares with those of the other replicas. Absent if there is
   * nothing to compare.
   */
  sibling?: 'same' | 'different';
  /** Ordinals that serve the same content. */
  sameAs?: number[];
  error?: string;
  probedAt?: string;
}

/** @remarks `additionalProperties: true` @public */
export interface ReplacementView {
  at: string;
  fromUid: string;
  /** @remarks `omitted: in a replica's view if it is the current pod` */
  toUid: string;
  claim: 'same' | 'new' | 'none' | 'unknown';
  nodeId: 'same' | 'new' | 'unknown';
}

/**
 * A position among the pods that a rollout has yet to update. The first is
 * updated next.
 *
 * @public
 */
export interface TurnView {
  /** @remarks `minimum: 1` */
  at: number;
  /** @remarks `minimum: 1` */
  of: number;
}

/** @public */
export interface IdentityView {
  ordinal: number;
  /** Name of the pod, whether it exists or not. */
  name: string;
  state: HealthState;
  /** The reason code of the state. @remarks `pattern: '^[A-Z][A-Za-z]*$'` */
  reason: string;
  /** The status message of the replica. */
  sentence: string;
  /**
   * When this status was first observed, in whole seconds. Absent while
   * healthy.
   */
  since?: string;
  /** What is expected next, if anything. */
  next?: NextStep;
  /** Set while its pod has an announced wait that has not reached its limit. */
  wait?: WaitView;
  /** The output of the failing probe. Only for callers who may read the app's logs. */
  probeOutput?: string;
  /**
   * `condemned`: beyond `spec.replicas`, and about to be removed.
   * @remarks `omitted: for a regular replica, enum: [condemned]`
   */
  role: 'replica' | 'condemned';
  /** Absent if the replica has no pod. */
  pod?: PodView;
  place?: PlaceView;
  /** @remarks `omitted: if the DNS name resolves` */
  dns: DnsView;
  /** What it is waiting for in an ordered rollout. */
  waitsFor?: string;
  /**
   * Position among the pods that the rollout has yet to update. The pod at 1 is
   * next. Absent if no rollout will update it.
   */
  turn?: TurnView;
  volumes: VolumeView[];
  /**
   * What the replica reports about its data. Absent if unknown. `present` data may
   * be outdated. `started-empty`: its cluster formed without the earlier data.
   * `only-copy`: no other voter of the Consul cluster has the data. `empty`: it has
   * no Raft log.
   */
  data?: 'present' | 'only-copy' | 'empty' | 'started-empty';
  member?: MemberView;
  page?: PageView;
  /** Set if the app has a member health provider. */
  health?: MemberHealthView;
  /** The role that the pod's labels or Patroni's annotation show. */
  appRole?: RoleView;
  /** The latest replacement. */
  replaced?: ReplacementView;
}

/** The quorum of a Consul cluster, or of an app with a member health provider. @public */
export interface QuorumView {
  /** Name of the leader as the servers agree on it. Absent if there is none. */
  leader?: string;
  /**
   * The number of voters in the Raft configuration. This and the next two
   * fields are absent if unknown.
   */
  voters?: number;
  /** Voters that are alive and follow the leader, if there is a leader. */
  aliveVoters?: number;
  /** Voters that must be alive for writes. */
  needed?: number;
  /** Voters that are known neither as alive nor as dead. Absent if there are none. */
  unknownVoters?: number;
  /**
   * How many more server failures are tolerated before writes stop. Absent if
   * unknown.
   */
  canLose?: number;
  /** For example "Can tolerate 1 more server failure." */
  sentence: string;
}

/** @public */
export interface AppView {
  ref: AppRef;
  kind: AppKindName;
  /** The ID of the member health provider of an app of kind `other`, such as etcd. */
  provider?: string;
  /** Increases with each change of this app. Never `0`. @remarks `minimum: 1` */
  revision: number;
  /** When the data was current, ISO 8601. */
  asOf: string;
  /**
   * When the backend sent the view, by the same clock as `asOf`; the difference
   * is the age of the data. Absent in a view that was not sent.
   */
  sentAt?: string;
  verdict: AppVerdict;
  /** The run that is in progress or has left something behind. */
  operation?: OperationView;
  set: SetView;
  /**
   * StatefulSets that share a client Service, a PDB or a peer list with the app.
   * Absent if there are none.
   */
  siblings?: SiblingView[];
  /**
   * How the replicas of an app that the plugin does not query relate. An absent
   * fact is unknown.
   */
  description?: AppDescription;
  quorum?: QuorumView;
  /**
   * When the first of the servers' TLS certificates expires. Absent without
   * TLS, or if no certificate can be read.
   */
  certificateExpiresAt?: string;
  identities: IdentityView[];
  /** Members that match no replica. @remarks `omitted: if empty, minItems: 1` */
  otherMembers: MemberView[];
  /**
   * PVCs of ordinals that no longer exist, and those that a restore set aside.
   * @remarks `omitted: if empty, minItems: 1`
   */
  leftoverClaims: ClaimView[];
  /**
   * A fixed list for each kind of app. Keys and tokens are shown only as `set`.
   * @remarks `omitted: if empty, minItems: 1`
   */
  settings: DetectedSetting[];
  /** Resources whose data is not live, with the reason. @remarks `omitted: if empty, minItems: 1` */
  notLive: ResourceFreshness[];
  /** Why members were not queried. */
  probingOff?: string;
  /** Why disk usage is unknown. */
  usageUnknown?: string;
  /**
   * Entities whose annotations select the app, and entities that the StatefulSet is
   * linked to, if the caller can read them in the catalog. Streams have only the
   * linked entities, whether or not they exist.
   * @remarks `omitted: if empty, minItems: 1`
   */
  entityRefs: string[];
  /**
   * Entities that the StatefulSet is linked to, whether or not they exist. Only
   * their owners are notified of changes. Omitted if equal to entityRefs.
   */
  pointedAt?: string[];
  /**
   * Sequence number of the newest timeline entry. When it changes, reload the
   * timeline.
   */
  timeline?: number;
  /** Number of recommendations by severity. Absent if they were not checked. */
  advice?: AdviceCounts;
  /** The recommendations that `advice` counts. Absent if there are none. */
  adviceReasons?: AdviceReason[];
  /**
   * On how many separate disks the ready replicas keep the data, if on several.
   * @remarks `type: integer`
   */
  copies?: number;
  /** For an app without replicas: the durability of the PVCs that it keeps. */
  keptStorage?: Survival;
  /** There is no revision to roll back to. */
  hasOneRevision?: true;
  /** The backend sets it for every app. */
  protection?: Protection;
  loss?: OpenLoss;
  /** Absent unless backups are enabled for the app. */
  backup?: BackupStatus;
  snapshots?: SnapshotsView;
  /**
   * Some data has one copy, or none that outlives its pod, and no snapshot or
   * backup from the last 30 days.
   */
  hasSingleCopy?: true;
  /** It is unknown whether the data has a second copy. */
  hasUnknownCopies?: true;
  /** The annotation stateful-apps.io/snapshots, or its default, names a backup tool. */
  hasBackupTool?: true;
}

/** An entry of `GET /apps/{cluster}/{namespace}/{name}/history`. @public */
export interface HistoryView {
  /** @remarks `maxItems: 200, items: { additionalProperties: true, required: [ordinal, at, fromUid, toUid, claim, nodeId] }` */
  items: Array<{ ordinal: number } & ReplacementView>;
}

/**
 * The DNS name of a replica, without the cluster domain. Without a governing
 * Service, it is the pod's name, which does not resolve.
 */
export function dnsNameOf(
  { ref, set }: Pick<AppView, 'ref' | 'set'>,
  { name }: Pick<IdentityView, 'name'>,
): string {
  return set.service ? `${name}.${set.service}.${ref.namespace}.svc` : name;
}

/**
 * What a pod that does not run is waiting for, as an event has announced it.
 *
 * @public
 */
export interface WaitView {
  /** A new node, a new volume, a volume's move between nodes, or the copy of its data. */
  for: 'node' | 'provisioner' | 'attachment' | 'restore';
  /** When it was first announced, in whole seconds. */
  since: string;
  /** Its limit, in whole seconds. @remarks `format: date-time` */
  until: string;
}
