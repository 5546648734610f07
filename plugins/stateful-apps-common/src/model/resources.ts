import {
  CronJobFacts,
  VeleroBackupFacts,
  VeleroLocationFacts,
  VeleroRecordFacts,
  VeleroScheduleFacts,
} from './backupTools';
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
import { SnapshotContentFacts } from './retainedSnapshots';
import { EndpointSliceFacts, ServiceFacts } from './services';
import { VolumeSnapshotClassFacts, VolumeSnapshotFacts } from './snapshots';

/**
 * The Kubernetes resources that are watched, by their plural names.
 *
 * @public
 */
export type ResourceName =
  | 'statefulsets'
  | 'controllerrevisions'
  | 'pods'
  | 'persistentvolumeclaims'
  | 'persistentvolumes'
  | 'nodes'
  | 'events'
  | 'storageclasses'
  | 'volumeattachments'
  | 'poddisruptionbudgets'
  | 'services'
  | 'endpointslices'
  | 'volumesnapshots'
  | 'volumesnapshotclasses'
  | 'volumesnapshotcontents'
  | 'schedules'
  | 'backups'
  | 'backupstoragelocations'
  | 'podvolumebackups'
  | 'datauploads'
  | 'cronjobs';

/** Where a resource is served and what its objects are called. */
export interface ResourceDefinition {
  name: ResourceName;
  kind: string;
  /** `''` for the core group. */
  group: string;
  version: string;
  namespaced: boolean;
}

const SNAPSHOT_GROUP = 'snapshot.storage.k8s.io';
const VELERO_GROUP = 'velero.io';

/** Every watched resource. */
export const RESOURCES: Readonly<Record<ResourceName, ResourceDefinition>> = {
  statefulsets: {
    name: 'statefulsets',
    kind: 'StatefulSet',
    group: 'apps',
    version: 'v1',
    namespaced: true,
  },
  controllerrevisions: {
    name: 'controllerrevisions',
    kind: 'ControllerRevision',
    group: 'apps',
    version: 'v1',
    namespaced: true,
  },
  pods: {
    name: 'pods',
    kind: 'Pod',
    group: '',
    version: 'v1',
    namespaced: true,
  },
  persistentvolumeclaims: {
    name: 'persistentvolumeclaims',
    kind: 'PersistentVolumeClaim',
    group: '',
    version: 'v1',
    namespaced: true,
  },
  persistentvolumes: {
    name: 'persistentvolumes',
    kind: 'PersistentVolume',
    group: '',
    version: 'v1',
    namespaced: false,
  },
  nodes: {
    name: 'nodes',
    kind: 'Node',
    group: '',
    version: 'v1',
    namespaced: false,
  },
  events: {
    name: 'events',
    kind: 'Event',
    group: '',
    version: 'v1',
    namespaced: true,
  },
  storageclasses: {
    name: 'storageclasses',
    kind: 'StorageClass',
    group: 'storage.k8s.io',
    version: 'v1',
    namespaced: false,
  },
  volumeattachments: {
    name: 'volumeattachments',
    kind: 'VolumeAttachment',
    group: 'storage.k8s.io',
    version: 'v1',
    namespaced: false,
  },
  poddisruptionbudgets: {
    name: 'poddisruptionbudgets',
    kind: 'PodDisruptionBudget',
    group: 'policy',
    version: 'v1',
    namespaced: true,
  },
  services: {
    name: 'services',
    kind: 'Service',
    group: '',
    version: 'v1',
    namespaced: true,
  },
  endpointslices: {
    name: 'endpointslices',
    kind: 'EndpointSlice',
    group: 'discovery.k8s.io',
    version: 'v1',
    namespaced: true,
  },
  volumesnapshots: {
    name: 'volumesnapshots',
    kind: 'VolumeSnapshot',
    group: SNAPSHOT_GROUP,
    version: 'v1',
    namespaced: true,
  },
  volumesnapshotclasses: {
    name: 'volumesnapshotclasses',
    kind: 'VolumeSnapshotClass',
    group: SNAPSHOT_GROUP,
    version: 'v1',
    namespaced: false,
  },
  volumesnapshotcontents: {
    name: 'volumesnapshotcontents',
    kind: 'VolumeSnapshotContent',
    group: SNAPSHOT_GROUP,
    version: 'v1',
    namespaced: false,
  },
  schedules: {
    name: 'schedules',
    kind: 'Schedule',
    group: VELERO_GROUP,
    version: 'v1',
    namespaced: true,
  },
  backups: {
    name: 'backups',
    kind: 'Backup',
    group: VELERO_GROUP,
    version: 'v1',
    namespaced: true,
  },
  backupstoragelocations: {
    name: 'backupstoragelocations',
    kind: 'BackupStorageLocation',
    group: VELERO_GROUP,
    version: 'v1',
    namespaced: true,
  },
  podvolumebackups: {
    name: 'podvolumebackups',
    kind: 'PodVolumeBackup',
    group: VELERO_GROUP,
    version: 'v1',
    namespaced: true,
  },
  datauploads: {
    name: 'datauploads',
    kind: 'DataUpload',
    group: VELERO_GROUP,
    version: 'v2alpha1',
    namespaced: true,
  },
  cronjobs: {
    name: 'cronjobs',
    kind: 'CronJob',
    group: 'batch',
    version: 'v1',
    namespaced: true,
  },
};

/** The names of the {@link RESOURCES} that are watched in every cluster, in a stable order. */
export const RESOURCE_NAMES = Object.values(RESOURCES)
  .filter(
    ({ group }) => ![SNAPSHOT_GROUP, VELERO_GROUP, 'batch'].includes(group),
  )
  .map(({ name }) => name);

/**
 * How current the data of one resource in one cluster is.
 *
 * - `loading`: the first list has not finished.
 * - `live`: listed, and the watch is open and proven alive.
 * - `partial`: live, but unreadable objects are omitted.
 * - `stale`: the watch is reconnecting, and the last known data is shown.
 * - `forbidden`: the credential has no permission to list or watch it.
 * - `failed`: it could never be read.
 *
 * @public
 */
export type FreshnessState =
  'loading' | 'live' | 'partial' | 'stale' | 'forbidden' | 'failed';

/** @public */
export interface ResourceFreshness {
  /** @remarks `type: string` */
  resource: ResourceName;
  state: FreshnessState;
  /** When it entered this state, ISO 8601. */
  since: string;
  /** The cause and the fix. Absent when live. */
  message?: string;
  /** The verb that is missing when forbidden. */
  missingVerb?: 'list' | 'watch';
  /** Set if the fix is to grant the read role in all namespaces. */
  isClusterWide?: true;
}

/** The facts of each watched resource. */
export interface FactsByResource {
  statefulsets: StatefulSetFacts;
  controllerrevisions: ControllerRevisionFacts;
  pods: PodFacts;
  persistentvolumeclaims: ClaimFacts;
  persistentvolumes: PersistentVolumeFacts;
  nodes: NodeFacts;
  events: EventFacts;
  storageclasses: StorageClassFacts;
  volumeattachments: VolumeAttachmentFacts;
  poddisruptionbudgets: DisruptionBudgetFacts;
  services: ServiceFacts;
  endpointslices: EndpointSliceFacts;
  volumesnapshots: VolumeSnapshotFacts;
  volumesnapshotclasses: VolumeSnapshotClassFacts;
  volumesnapshotcontents: SnapshotContentFacts;
  schedules: VeleroScheduleFacts;
  backups: VeleroBackupFacts;
  backupstoragelocations: VeleroLocationFacts;
  podvolumebackups: VeleroRecordFacts;
  datauploads: VeleroRecordFacts;
  cronjobs: CronJobFacts;
}
