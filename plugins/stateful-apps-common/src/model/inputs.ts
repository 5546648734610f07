import { BackupStatus } from './backup';
import { ToolInputs } from './backupTools';
import { ClaimRecord } from './claimRecord';
import {
  ClaimFacts,
  ControllerRevisionFacts,
  DisruptionBudgetFacts,
  EventFacts,
  PersistentVolumeFacts,
  PodFacts,
  StatefulSetFacts,
  StorageClassFacts,
  VolumeAttachmentFacts,
} from './facts';
import { NodeFacts } from './nodeFacts';
import { Lineage } from './lineage';
import { ProviderProbe } from './memberHealth';
import { MemberRecord } from './memberRecord';
import { OutageClock } from './outage';
import { SharedFacts } from './planFacts';
import { ConsulConfigFacts, MemberProbe } from './probe';
import { RaftRecord } from './raftRecord';
import { RecoveryCheck } from './recovery';
import { AppRef } from './ref';
import { ReplicationClock, SiblingFacts } from './replication';
import { ResourceFreshness } from './resources';
import { EndpointSliceFacts, ServiceFacts } from './services';
import { SnapshotInputs, SnapshotScheduleInputs } from './snapshots';
import { RestoreTestInputs } from './testRecords';
import { AppView, IdentityView } from './view';
import {
  CopyLocation,
  LossKind,
  ProtectionSchedule,
  RestoreTrial,
} from './protection';

/** The labels and annotations of a Kubernetes object. @public */
export interface ObjectMetadata {
  labels: Record<string, string>;
  annotations: Record<string, string>;
}

/** Disk use of one volume of one pod, from the kubelet or Prometheus. */
export interface VolumeUsageFacts {
  podUid: string;
  /** Name of the pod's volume. */
  volume: string;
  at: string;
  usedBytes: number;
  capacityBytes: number;
  inodesUsed?: number;
  inodes?: number;
  /** Absent if the source does not report it. */
  availableBytes?: number;
  /** A linear fit of `usedBytes` over up to six hours since the last resize. */
  growth?: { bytesPerSecond: number; observedSeconds: number };
}

/** A known cause of failures that was seen in a log or a probe error. */
export interface CauseSighting {
  /** The name of the cause. The text that revealed it is not kept. */
  code: string;
  /** `exit-log` is the end of the log of a container that has exited. */
  source: 'log' | 'exit-log' | 'probe';
  podUid: string;
  /** The container that logged it. */
  container?: string;
  /** The pod of this app at the other end of the connection, if one is named. */
  peerUid?: string;
  /** When it was last reported, ISO 8601. */
  at: string;
  /** When it was first reported in this outage, ISO 8601. Default: `at`. */
  since?: string;
}

/** The replacement of a replica's pod. */
export interface IdentityChange {
  ordinal: number;
  /** When the new pod was first seen, ISO 8601. */
  at: string;
  from: IdentityIncarnation;
  to: IdentityIncarnation;
}

/** The location of a server's data on a PVC. */
export interface ClaimedData {
  /** Name of the PVC. */
  claim: string;
  claimUid: string;
  /** Directory on its volume; `''` for the root. */
  path: string;
}

/** What a Consul agent reported about itself. */
export interface ObservedAgent {
  podUid: string;
  /** The revision of that pod. */
  revision?: string;
  role: 'server' | 'client';
  build?: string;
  config?: ConsulConfigFacts;
}

export interface IdentityIncarnation {
  podUid: string;
  nodeName?: string;
  /** The `spec.providerID` of that node, which outlasts the Node object here. */
  providerId?: string;
  /** PVC UIDs by the name of the pod's volume. */
  claimUids: Readonly<Record<string, string>>;
  /**
   * Whether the pod references PVCs. `claimUids` is empty if they cannot be
   * read.
   */
  hasClaims?: boolean;
  /** Consul node ID, once a probe has reported it. */
  nodeId?: string;
  /**
   * Where the server with this node ID reported that it keeps its data. Absent
   * if that is not on a PVC, and in older records.
   */
  data?: ClaimedData;
  /** The last observation of this replica's Consul agent, possibly in an earlier pod. */
  agent?: ObservedAgent;
  /**
   * Whether it was ever a voter, which distinguishes a returning server from a
   * new server.
   */
  hasVoted?: boolean;
  /** Whether this or an earlier pod was ready, which distinguishes an outage from a first start. */
  wasReady?: boolean;
  /** Whether this or an earlier pod reported a leader, or a running PostgreSQL under Patroni. */
  hadLeader?: boolean;
  /** With an optional provider: whether this or an earlier pod reported its role, and none has said since that the provider does not apply. */
  hasReported?: boolean;
  /** The data directory that the member last reported, in this or an earlier pod. */
  dataDirectory?: string;
  /** The fault in a part of the data that the member reported when it last checked that data. Empty if there was none. */
  dataFault?: string;
  /** Whether the replica was scaled away, and has not been ready since. */
  wasScaledAway?: boolean;
  /**
   * When the pod was first observed to be gone, ISO 8601. Absent while it
   * exists.
   */
  goneAt?: string;
  /**
   * Whether the pod was observed in its grace period, on a node that has not
   * been lost since. A force-deleted pod has no grace period.
   */
  wasTerminating?: boolean;
  /**
   * The longest grace period observed in the pod's spec or in a deletion of
   * the pod. Absent if it is 0, and in older records.
   */
  gracePeriodSeconds?: number;
}

/**
 * The last observed pod, PVCs and node ID of each replica, by ordinal. Plain
 * data, so it can be stored as JSON.
 */
export type IdentityIncarnations = Readonly<
  Record<number, IdentityIncarnation>
>;

/**
 * The parts of the previous view that an assessment uses: each reason, and when
 * it began.
 */
export interface SeenBefore {
  verdict: Pick<AppView['verdict'], 'reason' | 'since'> &
    Partial<Pick<AppView['verdict'], 'state' | 'sentence' | 'evidence'>>;
  identities: ReadonlyArray<Pick<IdentityView, 'ordinal' | 'reason' | 'since'>>;
}

/**
 * All inputs of one assessment. `gatherInputs` collects them, and `assessApp`
 * evaluates them.
 */
export interface AppInputs extends ToolInputs, SharedFacts {
  ref: AppRef;
  /** The time of the assessment, ISO 8601. */
  now: string;
  statefulSet: StatefulSetFacts;
  /**
   * Pods that the StatefulSet controls, including terminating pods, and
   * ownerless pods in its namespace that match its selector.
   */
  pods: PodFacts[];
  /** Foreign pods that occupy the name of a replica without a pod. */
  namesakes?: readonly PodFacts[];
  /** The names of the temporary pods that this app's operations have left. */
  rescuePods?: readonly string[];
  /** PVCs of an earlier StatefulSet of this name, from a PVC template that this one lacks. */
  formerClaims?: readonly ClaimFacts[];
  /** PVCs of the app's Helm release that no StatefulSet uses. */
  releaseClaims?: readonly ClaimFacts[];
  /**
   * PVCs in the namespace that the pods or the pod template reference, or whose
   * names match the `volumeClaimTemplates`.
   */
  claims: ClaimFacts[];
  /**
   * PersistentVolumes that are bound to those PVCs, or were left by deleted
   * PVCs.
   */
  persistentVolumes: PersistentVolumeFacts[];
  nodes: NodeFacts[];
  /** Why the API server would reject a write of a run's next steps. Set only for that run. */
  writeRefusal?: string;
  /** The last recovery check. */
  recovery?: RecoveryCheck;
  storageClasses: StorageClassFacts[];
  volumeAttachments: VolumeAttachmentFacts[];
  controllerRevisions: ControllerRevisionFacts[];
  disruptionBudgets: DisruptionBudgetFacts[];
  /** The governing Service, if it exists and is readable. */
  service?: ServiceFacts;
  /** Other Services in the namespace. Absent if they were not collected. */
  services?: ServiceFacts[];
  /** Endpoint slices of the governing Service. */
  endpointSlices: EndpointSliceFacts[];
  /**
   * Events of the StatefulSet, its pods and its PVCs, newest last, at most 200.
   */
  events: EventFacts[];
  freshness: ResourceFreshness[];
  /** The newest probe of each pod, by pod UID. */
  probes: ReadonlyMap<string, MemberProbe>;
  /** Apps with a member health provider: the newest probe of each pod, by pod UID. */
  reports?: ReadonlyMap<string, ProviderProbe>;
  /** UIDs of pods that the servers of another app list as client agents. */
  clientPods?: readonly string[];
  /** Set until this backend has queried every member once. `probes` and `reports` are empty until then. */
  isProbePending?: boolean;
  /** When the API server last responded, if it has been silent for too long. Deadlines stop there. */
  silentSince?: string;
  /** Why members are not probed, if probing is disabled. */
  probingOff?: string;
  /** Absent while the API server responds at normal speed. */
  apiServerSpeed?: ApiServerSpeed;
  /** Causes that were seen since the app became unhealthy. */
  causes?: readonly CauseSighting[];
  usage: VolumeUsageFacts[];
  /** Why disk usage is unknown, if it is. */
  usageUnknown?: string;
  /** Set until a configured source of disk usage has been queried for the first time. */
  isUsagePending?: boolean;
  history: IdentityChange[];
  /**
   * The last observation of each replica, including this one. Absent if nothing
   * is remembered yet.
   */
  incarnations?: IdentityIncarnations;
  /**
   * Consul: the remembered Raft state, including this observation. Absent if
   * Raft was never observed.
   */
  raft?: RaftRecord;
  /** Apps with a member health provider: which members have the data, including this observation. */
  memberRecord?: MemberRecord;
  /** Consul: the cluster's origin. Absent until a leader was observed. */
  lineage?: Lineage;
  /** The clock after the previous assessment. */
  outageClock?: OutageClock;
  /** Patroni: the clock after the previous assessment. */
  replicationClock?: ReplicationClock;
  /** Absent if there are none. */
  siblings?: SiblingFacts[];
  /**
   * When the newest retained repair backup was saved, ISO 8601. Absent if
   * unknown.
   */
  savedAt?: string | 'never';
  /**
   * Raft IDs of the servers that repairs excluded. Their logs have diverged
   * from the current log.
   */
  leftOut?: readonly string[];
  /** The newest rebuild that has verified its data, with the Raft IDs of the servers that it replaced. */
  rebuild?: {
    setUid: string;
    nodeIds: readonly string[];
    approvedAt: string;
    verifiedAt: string;
  };
  /** Set if the newest run restored a backup of the emptied cluster, or one that may lack the lost data. */
  emptied?: {
    setUid: string;
    at: string;
    /** The cluster ID of the data that the backup lacks. */
    lostClusterId?: string;
    /** Set if the backup may have the lost data. */
    isDoubtful?: boolean;
    /** Whether the restore opens a loss, if none is open. */
    bringsLoss: boolean;
  };
  /** The replicas whose data an approved operation gave up, with the time of the approval. */
  discarded?: ReadonlyArray<{ replica: string; at: string }>;
  /** Which data the volumes held at the last assessment. */
  claimRecord?: ClaimRecord;
  /** The UIDs of the PVCs that this plugin deleted with an earlier app of this name. */
  deletedClaims?: readonly string[];
  /** `statefulApps.protection.mustSurvive`. Default: `pvc` and `node`. */
  mustSurvive?: readonly LossKind[];
  /** Absent unless this plugin's backups are enabled for the app. */
  backups?: {
    /** Absent until it has been read from the database. */
    status?: BackupStatus;
    /** Whether a valid schedule applies. */
    isScheduled: boolean;
    /** Why the schedule is invalid. A default runs meanwhile. */
    error?: string;
    /** Why backups that were taken are gone or unreadable, while none has replaced them. */
    lastError?: string;
    /** Where the store is. Absent if unknown. */
    location?: CopyLocation;
    /** Set if `location` is from `statefulApps.backups.store.copyLocation`. */
    isLocationStated?: true;
    /** When the oldest backup of this StatefulSet was taken. */
    oldestAt?: string;
    timing?: ProtectionSchedule;
  };
  /** The newest trial under this app's name, with the UID of the app that it was for, if known. */
  restoreTrial?: RestoreTrial & { setUid?: string };
  restoreTests?: RestoreTestInputs;
  /** Absent for Consul, whose schedule takes backups. */
  snapshotSchedule?: SnapshotScheduleInputs;
  /** `statefulApps.defaultLabels` and `defaultAnnotations`. */
  defaultMetadata?: ObjectMetadata;
  entityRefs: string[];
  /**
   * The previous view, which determines when each status began. Absent in the
   * first assessment.
   */
  previous?: SeenBefore;
  /** Absent until they have been read, and for an app without PVCs. */
  snapshots?: SnapshotInputs;
}

/**
 * How an API server's latency affects statuses.
 *
 * - `slow`: probes take longer and are less frequent, but succeed.
 * - `too-slow`: a response takes over 5 s, so probes and watches are unreliable.
 */
export type ApiServerSpeed = 'slow' | 'too-slow';
