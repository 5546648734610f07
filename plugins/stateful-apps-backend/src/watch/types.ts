import {
  FreshnessState,
  ResourceFreshness,
  ResourceName,
} from '@stateful-apps/backstage-plugin-common';
import {
  ClaimFacts,
  ControllerRevisionFacts,
  DisruptionBudgetFacts,
  EndpointSliceFacts,
  EventFacts,
  FactsByResource,
  NodeFacts,
  PersistentVolumeFacts,
  PodFacts,
  ServiceFacts,
  SnapshotContentFacts,
  SnapshotInputs,
  StatefulSetFacts,
  ToolCopy,
  ToolInputs,
  VolumeAttachmentFacts,
  VolumeSnapshotFacts,
} from '@stateful-apps/backstage-plugin-common/internal';
import {
  Gateway,
  GatewayCluster,
  GatewayError,
  GatewaySelectors,
} from '@stateful-apps/backstage-plugin-node';
import { PodQuery } from '@stateful-apps/engine/apps';
import { Clock } from '../lib/clock';
import { UnreadableObject } from './UnreadableObjects';

/** A number in [0, 1), as `Math.random` gives it. */
export type Random = () => number;

/**
 * Projects a raw object to facts. If it returns `undefined` or throws, the
 * object is counted as unreadable and skipped.
 */
export type Project = <R extends ResourceName>(
  resource: R,
  raw: unknown,
) => FactsByResource[R] | undefined;

/**
 * One cluster's objects. The returned facts are shared: do not modify them.
 *
 * It has only the pods of StatefulSets and those with a replica's name, the
 * EndpointSlices of headless Services, and events about StatefulSets, pods and
 * PVCs, at most 200 per object.
 */
export interface ClusterStore {
  get<R extends ResourceName>(
    resource: R,
    uid: string,
  ): FactsByResource[R] | undefined;
  /** By name. Omit `namespace` for cluster-scoped resources. */
  find<R extends ResourceName>(
    resource: R,
    name: string,
    namespace?: string,
  ): FactsByResource[R] | undefined;
  all<R extends ResourceName>(resource: R): Iterable<FactsByResource[R]>;
  count(resource: ResourceName): number;
  /** Pods that the StatefulSet controls, also terminating ones. */
  podsOf(statefulSetUid: string): PodFacts[];
  podsWithoutOwner(namespace: string): PodFacts[];
  revisionsOf(statefulSetUid: string): ControllerRevisionFacts[];
  /**
   * PVCs named after the StatefulSet's volumeClaimTemplates, with any ordinal.
   */
  claimsNamedAfter(set: StatefulSetFacts): ClaimFacts[];
  /** PVCs with the StatefulSet's name and labels, from a template that no StatefulSet has now. */
  formerClaimsOf(set: StatefulSetFacts): ClaimFacts[];
  /** PVCs of the Helm release in the StatefulSet's selector that no StatefulSet uses. */
  releaseClaimsOf(set: StatefulSetFacts): ClaimFacts[];
  /** The PVCs of the pod that `copy-snapshot` created. */
  copyClaimsOf(set: StatefulSetFacts): ClaimFacts[];
  /**
   * The PersistentVolumes of such PVCs, including those retained after a PVC
   * was deleted.
   */
  volumesNamedAfter(set: StatefulSetFacts): PersistentVolumeFacts[];
  /** The VolumeSnapshots of such PVCs. */
  snapshotsOf(set: StatefulSetFacts): VolumeSnapshotFacts[];
  /** The PersistentVolumes and VolumeSnapshots of every PVC that had this name. */
  copiesOfClaim(
    namespace: string,
    name: string,
  ): { volumes: PersistentVolumeFacts[]; snapshots: VolumeSnapshotFacts[] };
  /** The VolumeSnapshotContents whose VolumeSnapshot is, or was, in the namespace. */
  contentsIn(namespace: string): SnapshotContentFacts[];
  attachmentsOf(persistentVolumeName: string): VolumeAttachmentFacts[];
  budgetsIn(namespace: string, labels?: Labels): DisruptionBudgetFacts[];
  /** Here and for Services and PDBs, labels narrow the search, but the result can have objects that do not match. */
  setsIn(namespace: string, selector?: Labels): StatefulSetFacts[];
  setsGovernedBy(namespace: string, service: string): StatefulSetFacts[];
  /** The same frozen array until a node changes, so that what is derived from it can be cached. */
  nodes(): NodeFacts[];
  /** The same value until an object in this namespace, or without one, changes. Nodes and events do not count. */
  stampOf(namespace: string | undefined): symbol;
  servicesIn(namespace: string, labels?: Labels): ServiceFacts[];
  slicesOf(namespace: string, serviceName: string): EndpointSliceFacts[];
  /** Events about the object with this uid, newest last. */
  eventsOf(involvedUid: string): EventFacts[];
  /** Events about every object that ever had this name, newest last. */
  eventsAbout(kind: string, namespace: string, name: string): EventFacts[];
  /** The events of the StatefulSet's rescue, scratch and rehearsal pods. */
  temporaryPodEventsOf(set: StatefulSetFacts): EventFacts[];
}

/**
 * A resource's freshness with its skipped objects. Show their names only to
 * users who may see those objects.
 */
export interface WatchedFreshness extends ResourceFreshness {
  unreadable?: UnreadableObject[];
}

/** Selects what a freshness describes. */
export interface FreshnessScope {
  /** Default: the worst of all watched namespaces. */
  namespace?: string;
  /**
   * A watch that broke a few seconds ago keeps its previous state. Use it for
   * displayed statuses only, never to decide on a change to the cluster.
   */
  ignoreReconnects?: boolean;
}

/** One change to a store. */
export type StoreEvent =
  | { [R in ResourceName]: UpsertEvent<R> }[ResourceName]
  | { type: 'delete'; resource: ResourceName; uid: string }
  /**
   * Deletes all objects except these, as after a list. With `namespace`, only
   * in that namespace.
   */
  | {
      type: 'retain';
      resource: ResourceName;
      uids: ReadonlySet<string>;
      namespace?: string;
    };

export interface UpsertEvent<R extends ResourceName> {
  type: 'upsert';
  resource: R;
  facts: FactsByResource[R];
}

/** Counters of one resource's watch, for metrics and tests. */
export interface WatchCounters {
  lists: number;
  watches: number;
  /** Objects that could not be projected. */
  skippedObjects: number;
  /** Lines of watch streams that could not be read. */
  skippedLines: number;
  /** Responses with an older resource version than the last. */
  backwards: number;
  /** Watches that were closed because they stalled. */
  stalls: number;
  failures: number;
}

/** What other backup tools have in one cluster. */
export interface ToolLookup {
  of(set: StatefulSetFacts): ToolInputs;
  /** Gets every change, also of objects that the store omits. */
  observe(event: StoreEvent): void;
  /** The copies of PVCs whose app is gone. With `isUnknown`, there may be more. */
  copiesOf(
    namespace: string,
    claims: readonly string[],
  ): { copies: ToolCopy[]; isUnknown: boolean };
  /** Resolves once the watches have ended. */
  ended(): Promise<unknown>;
}

/** Watches every resource of one cluster. */
export interface ClusterWatcher {
  readonly cluster: string;
  readonly store: ClusterStore;
  /** The other backup tools. Asking starts their watches. */
  readonly tools?: ToolLookup;
  /** One entry for every resource. */
  freshness(scope?: FreshnessScope): WatchedFreshness[];
  /** The namespaces that are watched one by one. Empty with cluster-wide access. */
  namespaces(): string[];
  /** Some of the pods that match, also unwatched ones. Up to a minute old; empty on failure. */
  samplePods(query: PodQuery): Promise<PodFacts[]>;
  /** The pod with this name, also an unwatched one. Rejects if it is unknown whether it exists. */
  findPod(namespace: string, name: string): Promise<PodFacts | undefined>;
  /** An app's VolumeSnapshots, once they have been read. */
  snapshots(set: StatefulSetFacts): SnapshotInputs | undefined;
  /** Fills the store with VolumeSnapshots and their contents even if no app has a PVC. */
  watchSnapshots(): void;
  /** Whether the store has all VolumeSnapshots of the namespace. Starts their watch. */
  knowsSnapshots(namespace: string): boolean;
  /** Whether the store also has their retained contents. Starts that watch. */
  knowsContents(namespace: string): boolean;
  /** The contents that were seen deleted under the `deletionPolicy` Delete since the last call. */
  takeDestroyedContents(): SnapshotContentFacts[];
  /** When the API server was last known to respond, ISO 8601. */
  answeredAt(): string;
  counters(resource: ResourceName): Readonly<WatchCounters>;
  /** Ends all watches; resolves when nothing is open. */
  stop(): Promise<void>;
}

export type ClusterChange =
  /** Objects changed. `touched` has the uids of the StatefulSets concerned, known or not (deleted, not yet listed). */
  | { type: 'objects'; cluster: string; touched: ReadonlySet<string> }
  /** The primaries of these StatefulSets reported a later position, and nothing else. */
  | { type: 'progress'; cluster: string; touched: ReadonlySet<string> }
  /** The state of at least one resource changed. */
  | { type: 'freshness'; cluster: string }
  /** Clusters were added or removed, or their readability changed. */
  | { type: 'clusters' };

/** A cluster of the gateway's list. */
export interface WatchedCluster {
  cluster: GatewayCluster;
  /** Absent while the cluster cannot be read. */
  watcher?: ClusterWatcher;
}

/** Watches every cluster that the gateway lists; lists them again each minute. */
export interface FleetWatcher {
  clusters(): ReadonlyMap<string, WatchedCluster>;
  /**
   * Why clusters cannot be listed at the moment. The last known clusters stay.
   */
  problem(): GatewayError | undefined;
  /** Whether the clusters have been listed once. */
  listed(): boolean;
  subscribe(listener: (change: ClusterChange) => void): () => void;
  stop(): Promise<void>;
}

export interface ReflectorOptions {
  gateway: Gateway;
  cluster: string;
  resource: ResourceName;
  /** Default: all namespaces. */
  namespace?: string;
  selectors?: GatewaySelectors;
  /** Makes `run` return instead of retrying when listing is forbidden. */
  endsWhenForbidden: boolean;
  /** For an optional resource: the pause after it was forbidden or not served. */
  unavailableMs?: number;
  project: Project;
  clock: Clock;
  random: Random;
  counters: WatchCounters;
  apply: (event: StoreEvent) => void;
  /** Takes the removals that may only mean that an object left the selection. Default: `apply`. */
  confirm?: (event: StoreEvent) => void;
  onState: (state: ReflectorState) => void;
  /** Called whenever the API server responds on a watch. */
  onResponse: () => void;
  /** Called with the reason when an object or line is skipped. */
  onSkipped: (why: string) => void;
}

/** How current one reflector's part of a resource is. */
export interface ReflectorState {
  state: FreshnessState;
  /** Milliseconds since the epoch. */
  since: number;
  message?: string;
  missingVerb?: 'list' | 'watch';
  isClusterWide?: true;
  /** Whether the API server does not serve the resource. */
  isAbsent?: true;
  /** The skipped objects, if `partial`. */
  unreadable?: UnreadableObject[];
  /** The previous state, during the first seconds after a stable watch broke. */
  beforeReconnect?: ReflectorState;
}

export type Labels = Readonly<Record<string, string>>;
