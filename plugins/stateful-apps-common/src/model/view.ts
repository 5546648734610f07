import { AdviceCounts, AdviceReason, AdviceSource } from './advice';
import { BackupStatus } from './backup';
import { Protection } from './protection';
import { AppKindName, DetectedSetting } from './detected';
import { AppVerdict, HealthState, NextStep } from './health';
import { MemberHealthView } from './memberHealth';
import { OperationView } from './operation';
import { AppAddress, AppRef } from './ref';
import { AppDescription, RoleView, SiblingView } from './replication';
import { ResourceFreshness } from './resources';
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
  /** Which of the StatefulSet's revisions the pod has. */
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
  resolvable: 'yes' | 'no' | 'unknown';
  /** Why, in one sentence, unless `yes`. */
  why?: string;
}

/** @public */
export interface MemberView {
  name: string;
  /** The gossip address. Absent if it is the IP of the replica's pod. */
  address?: string;
  nodeId?: string;
  role: 'server' | 'client';
  gossip: 'alive' | 'leaving' | 'left' | 'failed' | 'unknown';
  raft?: 'leader' | 'follower' | 'candidate' | 'none' | 'unknown';
  voter?: boolean;
  lastIndex?: number;
  lastTerm?: number;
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

/** @public */
export interface ReplacementView {
  at: string;
  fromUid: string;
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
  at: number;
  of: number;
}

/** @public */
export interface IdentityView {
  ordinal: number;
  /** Name of the pod, whether it exists or not. */
  name: string;
  state: HealthState;
  /** The reason code of the state. */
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
  /** `condemned`: beyond `spec.replicas`, and about to be removed. */
  role: 'replica' | 'condemned';
  /** Absent if the replica has no pod. */
  pod?: PodView;
  place?: PlaceView;
  dns: DnsView;
  /** What it is waiting for in an ordered rollout. */
  waitsFor?: string;
  /** Its position in the rollout. Absent if no rollout will update it. */
  turn?: TurnView;
  volumes: VolumeView[];
  /**
   * What the replica reports about its data. Absent if unknown.
   *
   * - `present`: it has data, which may be outdated.
   * - `only-copy`: no other voter of the Consul cluster has the data.
   * - `empty`: it has no Raft log.
   * - `started-empty`: its cluster formed without the earlier data.
   */
  data?: 'present' | 'only-copy' | 'empty' | 'started-empty';
  member?: MemberView;
  page?: PageView;
  /** Set if the app has a member health provider. */
  health?: MemberHealthView;
  /** Absent unless the pod's labels or Patroni's annotation show one. */
  appRole?: RoleView;
  /** The latest replacement. */
  replaced?: ReplacementView;
}

/**
 * Whether one node failure can take down several pods.
 *
 * - `kept`: a required scheduling rule keeps them on different nodes.
 * - `by-chance`: they are on different nodes, but nothing enforces that.
 * - `shared`: some pods share a node.
 *
 * @public
 */
export interface ApartView {
  verdict: 'kept' | 'by-chance' | 'shared';
  sentence: string;
}

/** @public */
export interface SetView {
  replicas: number;
  readyReplicas: number;
  startOrdinal: number;
  /** Absent if it is Kubernetes' default, `OrderedReady`. */
  podManagementPolicy?: 'Parallel';
  /** Absent if it is Kubernetes' default, `RollingUpdate`. */
  updateStrategy?: 'OnDelete';
  /** An update strategy that the plugin does not support, such as `Recreate`. */
  unknownStrategy?: string;
  /** The tool that manages the StatefulSet. */
  source?: AdviceSource;
  partition?: number;
  /** `persistentVolumeClaimRetentionPolicy`. Absent if both fields are the default, `Retain`. */
  claimRetention?: {
    whenDeleted: 'Retain' | 'Delete';
    whenScaled: 'Retain' | 'Delete';
  };
  currentRevision?: string;
  /** Absent if it is the current one. */
  updateRevision?: string;
  /** A summary of the rollout. Absent if none is in progress. */
  rollout?: string;
  service: string;
  /** Set if this plugin created the app, and so can change and delete it. */
  isCreated?: true;
  /** Absent if no Service or port of the app is known. */
  address?: AppAddress;
  /** `unknown` without permission to list Services. */
  serviceHeadless: 'yes' | 'no' | 'missing' | 'unknown';
  /**
   * The PodDisruptionBudgets that cover its pods, with the disruptions that
   * each currently allows.
   */
  budgets: Array<{ name: string; disruptionsAllowed: number }>;
  /** Absent for a single pod, or if the scheduling rules are unknown. */
  apart?: ApartView;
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
  /** Kind `other`: the ID of its member health provider, such as `etcd`. */
  provider?: string;
  /** Increases with each change of this app. Never `0`. */
  revision: number;
  /** When the data was current, ISO 8601. */
  asOf: string;
  /**
   * When the backend sent the view, by the same clock as `asOf`; the difference
   * is the age of the data. Absent in a view that was not sent.
   */
  sentAt?: string;
  verdict: AppVerdict;
  /** Absent unless a run disturbs the app or has left something behind. */
  operation?: OperationView;
  set: SetView;
  /** Absent if there are none. */
  siblings?: SiblingView[];
  /** Only for an app that the plugin does not query. */
  description?: AppDescription;
  quorum?: QuorumView;
  /**
   * When the first of the servers' TLS certificates expires. Absent without
   * TLS, or if no certificate can be read.
   */
  certificateExpiresAt?: string;
  identities: IdentityView[];
  /** Members that are not replicas, as `consul members` lists them. */
  otherMembers: MemberView[];
  /** PVCs of ordinals that no longer exist. */
  leftoverClaims: ClaimView[];
  /** A fixed list for each kind of app. Keys and tokens are shown only as `set`. */
  settings: DetectedSetting[];
  /** Resources that are not live, and why; empty when all are. */
  notLive: ResourceFreshness[];
  /** Why members were not queried. */
  probingOff?: string;
  /** Why disk usage is unknown. */
  usageUnknown?: string;
  /**
   * Entities that reference the app in their annotations, and entities that the
   * StatefulSet is linked to, if the caller can see them in the catalog.
   * Streams do not query the catalog and have only the linked entities, whether
   * or not they exist, so keep the value from the initial load.
   */
  entityRefs: string[];
  /**
   * Entities that the StatefulSet is linked to, whether or not they exist. Only
   * their owners are notified of changes. Absent if it equals `entityRefs`, as
   * in streams.
   */
  pointedAt?: string[];
  /**
   * The number of the newest timeline entry. When it changes, reload the
   * timeline.
   */
  timeline?: number;
  /**
   * The number of recommendations. Absent if they were not checked. The details
   * have their own route.
   */
  advice?: AdviceCounts;
  /** The recommendations that `advice` counts. Absent if there are none. */
  adviceReasons?: AdviceReason[];
  /** For an app that replicates: on how many separate disks its ready replicas keep the data. Absent below 2. */
  copies?: number;
  /** For an app without replicas: the durability of the PVCs that it keeps. */
  keptStorage?: Survival;
  /** Set if the StatefulSet is known to have no revision to roll back to. */
  hasOneRevision?: true;
  /** The backend sets it for every app. */
  protection?: Protection;
  /** Absent unless backups are enabled for the app. */
  backup?: BackupStatus;
  snapshots?: SnapshotsView;
  /** Set if some data is on one replica only, and has no known snapshot or backup. */
  hasSingleCopy?: true;
  /** Set if it is unknown whether the data has a second copy. */
  hasUnknownCopies?: true;
  /** Set if `stateful-apps.io/snapshots` or its default names a backup tool. */
  hasBackupTool?: true;
}

/** An entry of `GET /apps/{cluster}/{namespace}/{name}/history`. @public */
export interface HistoryView {
  items: Array<{ ordinal: number } & ReplacementView>;
}

/**
 * Messages of the event stream of one app. Each carries the revision by which
 * to resume (`?after=`). `asOf` and `sentAt` are as in {@link AppView}.
 *
 * @public
 */
export type AppStreamMessage =
  | { type: 'view'; revision: number; view: AppView }
  | { type: 'heartbeat'; revision: number; asOf: string; sentAt?: string }
  | { type: 'gone'; revision: number; reason: string }
  | { type: 'error'; revision: number; message: string };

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
