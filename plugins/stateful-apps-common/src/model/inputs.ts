import { BackupStatus } from './backup';
import {
  ClaimFacts,
  ControllerRevisionFacts,
  DisruptionBudgetFacts,
  EndpointSliceFacts,
  EventFacts,
  NodeFacts,
  PersistentVolumeFacts,
  PodFacts,
  ServiceFacts,
  StatefulSetFacts,
  StorageClassFacts,
  VolumeAttachmentFacts,
} from './facts';
import { ConsulConfigFacts, MemberProbe } from './probe';
import { RaftRecord } from './raftRecord';
import { AppRef } from './ref';
import { ResourceFreshness } from './resources';
import { AppView, IdentityView } from './view';

/** Disk use of one volume of one pod, from the kubelet. @public */
export interface VolumeUsageFacts {
  podUid: string;
  /** Name of the pod's volume. */
  volume: string;
  at: string;
  usedBytes: number;
  capacityBytes: number;
  inodesUsed?: number;
  inodes?: number;
}

/**
 * What is known of the Lease by which a node's kubelet says that it lives.
 *
 * @public
 */
export interface NodeLeaseFacts {
  node: string;
  /** When the API server last took a renewal, by its own clock, ISO 8601; left out where that cannot be told. */
  renewedAt?: string;
  /** By how many milliseconds the node's own clock is ahead of that. */
  aheadMs?: number;
  /** The first renewal after a silence, where one was seen. */
  resumedAt?: string;
  /** Why it cannot be told, as the end of a sentence. */
  unknown?: string;
}

/**
 * One change of what stands behind an identity: a pod gave way to another.
 *
 * @public
 */
export interface IdentityChange {
  ordinal: number;
  /** When the new pod was first seen, ISO 8601. */
  at: string;
  from: IdentityIncarnation;
  to: IdentityIncarnation;
}

/** Where on a claim a server keeps its data. @public */
export interface ClaimedData {
  /** Name of the claim. */
  claim: string;
  claimUid: string;
  /** Directory on its volume, `''` for the uppermost. */
  path: string;
}

/** What a Consul agent reported about itself. @public */
export interface ObservedAgent {
  podUid: string;
  /** The revision of that pod. */
  revision?: string;
  role: 'server' | 'client';
  build?: string;
  config?: ConsulConfigFacts;
}

/** @public */
export interface IdentityIncarnation {
  podUid: string;
  nodeName?: string;
  /** Claim uids by the name of the pod's volume. */
  claimUids: Readonly<Record<string, string>>;
  /** Whether its pod names claims: where these cannot be read, there are no uids of them. */
  hasClaims?: boolean;
  /** Consul node id, once a probe told it. */
  nodeId?: string;
  /** Where the server with this id keeps its data, by its own word; left out where that is on no claim, and in what was stored before it was noted. */
  data?: ClaimedData;
  /** The last observation of this replica's Consul agent, possibly in an earlier pod. */
  agent?: ObservedAgent;
  /** Whether it was a voter at any time: one that is none any more comes back, and is not new. */
  hasVoted?: boolean;
  /** When its pod was first seen to be gone, ISO 8601; left out while it is there. */
  goneAt?: string;
  /** Whether its pod was seen in a grace period, on a node that was not lost since: one that is deleted by force has none. */
  wasTerminating?: boolean;
}

/**
 * What was last seen behind each identity, by ordinal. Plain data, so that it
 * can be stored as JSON.
 *
 * @public
 */
export type IdentityIncarnations = Readonly<
  Record<number, IdentityIncarnation>
>;

/** What an assessment knows of the view before: what was said, and since when. @public */
export interface SeenBefore {
  verdict: Pick<AppView['verdict'], 'reason' | 'since'> &
    Partial<Pick<AppView['verdict'], 'sentence' | 'evidence'>>;
  identities: ReadonlyArray<Pick<IdentityView, 'ordinal' | 'reason' | 'since'>>;
}

/**
 * Everything that one assessment may look at. Gathered in one place
 * (`gatherInputs`), decided in another (`assessApp`).
 *
 * @public
 */
export interface AppInputs {
  ref: AppRef;
  /** The instant of the assessment, ISO 8601. */
  now: string;
  statefulSet: StatefulSetFacts;
  /** Pods that the set controls, also terminating ones, and pods in its namespace that match its selector without an owner. */
  pods: PodFacts[];
  /** Pods of others that stand under the names of identities which have none. */
  namesakes?: readonly PodFacts[];
  /** Claims in the set's namespace that its pods or its pod template name, or that carry the names its claim templates give. */
  claims: ClaimFacts[];
  /** Persistent volumes that those claims are bound to, and those left by claims that are gone. */
  persistentVolumes: PersistentVolumeFacts[];
  nodes: NodeFacts[];
  /** Of the nodes in `nodesToHear`; left out unless a lost quorum is about to be repaired. */
  nodeLeases?: readonly NodeLeaseFacts[];
  /** Whether the gateway has a `snapshotToken` for this app. Set only for repair plans, and absent if unknown. */
  hasSnapshotToken?: boolean;
  storageClasses: StorageClassFacts[];
  volumeAttachments: VolumeAttachmentFacts[];
  controllerRevisions: ControllerRevisionFacts[];
  disruptionBudgets: DisruptionBudgetFacts[];
  /** The governing Service, if it exists and may be read. */
  service?: ServiceFacts;
  /** Other Services of its namespace; left out where they were not looked for. */
  services?: ServiceFacts[];
  /** Endpoint slices of the governing Service. */
  endpointSlices: EndpointSliceFacts[];
  /** Events of the set, its pods and its claims, newest last, at most 200. */
  events: EventFacts[];
  freshness: ResourceFreshness[];
  /** The newest probe of each pod, by pod uid. */
  probes: ReadonlyMap<string, MemberProbe>;
  /** UIDs of pods that the servers of another app list as client agents. */
  clientPods?: readonly string[];
  /** Why members are not probed at all, where they are not. */
  probingOff?: string;
  usage: VolumeUsageFacts[];
  /** Why disk use is not known, where it is not. */
  usageUnknown?: string;
  history: IdentityChange[];
  /** What stood behind each identity when it was last seen, now included; left out where nothing is remembered yet. */
  incarnations?: IdentityIncarnations;
  /** Consul: what is remembered of its raft, now included; left out where it was never seen to have one. */
  raft?: RaftRecord;
  /** When a repair last saved its data, of those that are still kept, ISO 8601; left out where that is not known. */
  savedAt?: string | 'never';
  /** Raft's ids of the servers that repairs have left out; their logs and the present one have grown apart. */
  leftOut?: readonly string[];
  /** Absent unless this plugin's backups are enabled for the app. */
  backups?: {
    /** Absent until it has been read from the database. */
    status?: BackupStatus;
    /** Whether a valid schedule applies. */
    isScheduled: boolean;
    /** When the oldest backup of this StatefulSet was taken. */
    oldestAt?: string;
  };
  entityRefs: string[];
  /** The view before this one: tells since when something is as it is. Left out at first. */
  previous?: SeenBefore;
}
