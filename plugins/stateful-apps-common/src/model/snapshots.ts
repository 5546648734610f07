import { BackupStatus } from './backup';
import { ClaimFacts, ObjectFacts, PodFacts } from './facts';
import { CopyLocation, ProtectionSchedule } from './protection';
import {
  RetainedSetsView,
  RetainedSnapshot,
  SnapshotContentFacts,
} from './retainedSnapshots';
import { SnapshotCopyView } from './snapshotCopy';

export interface VolumeSnapshotFacts extends ObjectFacts {
  /** The PVC that it was taken from. An import only states it, or has none. */
  claim?: string;
  /** Set for an import, which is a pre-provisioned snapshot: the name of its VolumeSnapshotContent. */
  importedFrom?: string;
  /** What its VolumeSnapshotContent says. Absent until they are bound, and if contents cannot be read. */
  content?: Pick<SnapshotContentFacts, 'driver' | 'isRetained'>;
  className?: string;
  /** Only if this plugin took it, and knew where its class stored snapshots then. */
  copyLocation?: CopyLocation | 'invalid';
  /** Only if Velero took it: the label with the name of its Backup. */
  veleroBackup?: string;
  isReady: boolean;
  takenAt?: string;
  restoreBytes?: number;
  /** The driver's last error, which can be transient. */
  error?: string;
  /** Only if this plugin took it: the name of its set. */
  set?: string;
  /** Only if this plugin took it: the UID of its app. */
  appUid?: string;
  /** Only if snapscheduler took it: the schedule and time that one run's snapshots share. */
  scheduledSet?: string;
  /** Set once the snapshot controller has passed it to the driver. */
  isBound?: true;
  /** With `isBound`: the name of its VolumeSnapshotContent. */
  contentName?: string;
  /** Set once the storage has fixed its content, which can be hours before it is ready. */
  isCut?: true;
  /** Only if this plugin took it: the revision of the pod template. */
  revision?: string;
  /** Only if this plugin took it: the image of each container of its replica. */
  images?: Record<string, string>;
  /** Set if this plugin took it during a loss: when that loss began. */
  lostAt?: string;
  /** Set if this plugin took it while the app was failing or stopped. */
  isOfUnhealthyApp?: true;
  /** Set if this plugin took it while the app had no replica and no pod. */
  isOfStoppedApp?: true;
  /** Only if this plugin took it, of a PVC that the pod template names: that PVC as it was. */
  savedClaim?: ClaimFacts;
  /** Only if a schedule of this plugin took it. */
  auto?: {
    /** The ID of the Backstage installation. Only that one deletes it. */
    installation: string;
    /** The UID of the PVC that it was taken from. */
    claimUid: string;
    /** How many snapshots its set has when it is complete. */
    setSize: number;
  };
}

export interface VolumeSnapshotClassFacts extends ObjectFacts {
  driver: string;
  isDefault: boolean;
  /** Set if its label makes it Velero's class for the driver. */
  isVeleroDefault?: true;
  deletionPolicy: string;
  /** The parameters that `SNAPSHOT_DRIVERS` reads and `clusterid`, with their keys in lower case. */
  parameters?: Record<string, string>;
  /** Set if `stateful-apps.io/allow-restore-tests` is true. */
  allowsTests?: true;
  /** What `stateful-apps.io/copy-location` states. */
  copyLocation?: CopyLocation | 'invalid';
}

/** The snapshot schedule of an app that is not Consul. */
export interface SnapshotScheduleInputs {
  /** Why no schedule takes snapshots of this app, with the fix. `state` is then `off`. */
  disabled?: string;
  state: 'off' | 'active' | 'invalid';
  /** The schedule as it is written. Absent if none is set. */
  text?: string;
  /** `config` is the administrator's default. */
  source?: 'annotation' | 'config';
  /** Why the schedule is invalid. A default runs meanwhile. */
  error?: string;
  /** Absent while the schedule is off, and until it has been read from the database. `lastAt` is of the newest complete, ready set. The state is `none` while that set is older than the schedule promises. */
  status?: BackupStatus;
  /** Why the last run failed, while `status` is `failed`. */
  lastError?: string;
  /** Set if the default schedule skips the app, or a PVC with its data: what the storage lacks. */
  unsupported?: string;
  /** The most sets that the tiers of retention keep. */
  maxSets?: number;
  timing?: ProtectionSchedule;
}

/** The VolumeSnapshots of an app's PVCs. */
export interface SnapshotInputs {
  items: VolumeSnapshotFacts[];
  /** The snapshots, of any app, that its pending and future PVCs are filled from. */
  sources?: VolumeSnapshotFacts[];
  /** Absent if they cannot be read. */
  classes?: VolumeSnapshotClassFacts[];
  /** Why the VolumeSnapshots cannot be read, in one sentence with its fix. */
  unreadable?: string;
  /** The UIDs of the snapshots and replaced PVCs that an earlier app of this name and owner left. */
  inherited?: string[];
  /** What an earlier app of this name retained, and is not imported yet, newest first. Absent if there is none that the app's owners may see. */
  retained?: RetainedSnapshot[];
  /** The PVCs of the app's copy. */
  copyClaims?: ClaimFacts[];
}

/** One VolumeSnapshot. It is crash-consistent, and not a verified backup. @public */
export interface SnapshotView {
  name: string;
  claim: string;
  ordinal: number;
  state: 'ready' | 'pending' | 'deleting';
  /** @remarks `type: string` */
  takenAt?: string;
  /** @remarks `type: number` */
  bytes?: number;
  error?: string;
  /** Absent if another tool took it. */
  set?: string;
  /** The name of its set, if snapscheduler took it. */
  scheduledSet?: string;
  deletionPolicy?: string;
  /** Set if it is from an earlier app of the same name, and not known to have the same owner. */
  isForeign?: true;
  /** Set if it was imported from a VolumeSnapshotContent. */
  isImported?: true;
  /** Set if it was taken after a loss that is still open, so that its restore does not end that loss. */
  isAfterLoss?: true;
  /** Set if it has data that a later restore has replaced. */
  isSuperseded?: true;
  /** The result of its last restore test. */
  test?: 'passed' | 'failed';
}

/** @public */
export interface SnapshotsView {
  /** Newest first. Of the snapshots without a set, only the newest 100. */
  items: SnapshotView[];
  /** How many older ones are not listed. None of them belongs to a set. */
  omitted?: number;
  /** What is missing for snapshots of this app. */
  unavailable?: string;
  /** When the newest ready snapshot of this app was taken. @remarks `type: string` */
  newestAt?: string;
  /** Set for apps that are not restored from snapshots: why, and what to use instead. */
  notRestored?: string;
  /** The pod that `copy-snapshot` created, until its PVCs are gone. */
  copy?: SnapshotCopyView;
  /** The newest retained sets of an earlier app of this name that are not imported yet. */
  retained?: RetainedSetsView;
}

/** The replacement of one PVC's volume. @public */
export interface VolumeSwap {
  pod: string;
  /** For a PVC that the pod template names: all pods that mount it. */
  sharedBy?: string[];
  /** The UIDs of pods that are force-deleted, because their hosts are confirmed to be off. */
  lostPodUids?: string[];
  /** The UIDs of scheduled pods whose PVC is missing, and which must restart to mount the new one. */
  stalePodUids?: string[];
  claim: string;
  /** Empty if the PVC is missing or waits for its first volume, so that none is deleted. */
  claimUid: string;
  /** The labels that the new PVC gets back. */
  labels: Record<string, string>;
  /** For a PVC that the pod template names: what its manifest must find again. */
  manifest?: { annotations: Record<string, string>; size?: string };
  /** The VolumeAttributesClass that the PVC gets back, because its template has another or none. */
  attributesClass?: string;
  /** The PersistentVolume that is replaced, and its reclaim policy. Empty if there is none to keep. */
  volume: string;
  policy: string;
  /** The PVC that holds the incoming volume until the swap. Empty if the volume is only set aside. */
  source: string;
  /** The labels that an existing `source` gets back in a rollback. */
  sourceLabels?: Record<string, string>;
  /** The manifest that creates `source` from a snapshot. Absent if it exists. */
  staging?: object;
  /** The pod that places and mounts the new volumes of a replica. Set on its first swap. */
  stagingPod?: { metadata: { name: string } };
  /** The node for the new volume if the staging pods cannot be created. */
  fallbackNode?: string;
  /** The PVC that keeps the replaced volume. */
  kept: string;
  /** The metadata of `kept`. A stored plan may have none. */
  keptMetadata?: {
    labels: Record<string, string>;
    annotations: Record<string, string>;
  };
}

/**
 * Splits the name of a PVC that a restore has set aside, such as
 * `data-db-0-replaced-v1a2b3c`, into the replica's PVC and the name of its set.
 * The name ends in no ordinal, so no StatefulSet mounts it.
 *
 * @internal
 */
export function parseAsideClaim(
  name: string,
): { claim: string; set: string } | undefined {
  const [, claim, set] =
    /^(.+-\d+)-((?:replaced|staged)-v[0-9a-z]+)$/.exec(name) ??
    // Without an ordinal, a short ID is more likely a user's version number.
    /^(.+)-((?:replaced|staged)-v[0-9a-z]{6})$/.exec(name) ??
    [];
  return claim ? { claim, set } : undefined;
}

/** The replica's PVC that a name stands for, also if a restore has set it aside. @internal */
export function originOfClaim(name = ''): string {
  return parseAsideClaim(name)?.claim ?? name;
}

/** The metadata that snapshots and restores write. @internal */
export const SNAPSHOT_KEYS = {
  /** An annotation of the VolumeSnapshots that this plugin takes. */
  set: 'stateful-apps.io/snapshot-set',
  appUid: 'stateful-apps.io/app-uid',
  revision: 'stateful-apps.io/revision',
  images: 'stateful-apps.io/images',
  unhealthy: 'stateful-apps.io/app-unhealthy',
  stopped: 'stateful-apps.io/app-stopped',
  claim: 'stateful-apps.io/claim',
  /** The annotations of an import, which has no source PVC and may lack its original status. */
  sourceClaim: 'stateful-apps.io/source-claim',
  takenAt: 'stateful-apps.io/taken-at',
  restoreSize: 'stateful-apps.io/restore-size',
  /** The annotations of the VolumeSnapshots that a schedule takes. */
  trigger: 'stateful-apps.io/trigger',
  installation: 'stateful-apps.io/installation',
  claimUid: 'stateful-apps.io/claim-uid',
  setSize: 'stateful-apps.io/snapshot-set-size',
  /** The label of a restored or replaced PVC, or the annotation of a snapshot, that lacks the data from before a loss. Its value is that time, in Unix seconds. */
  lostAt: 'stateful-apps.io/data-lost-at',
  /** The label of each PVC that a restore has filled or set aside. Its value is a `RestoreMark`. */
  restore: 'stateful-apps.io/last-restore',
  /** The label that marks a staging pod. */
  staging: 'stateful-apps.io/staging',
  /** Tells a provisioner where the first pod will run. The scheduler usually sets it. */
  selectedNode: 'volume.kubernetes.io/selected-node',
  /** Keeps the StatefulSet from creating a pod until all restored pods have stopped. */
  finalizer: 'stateful-apps.io/restore',
  /** An annotation of the StatefulSet, whose change ends the controller's backoff. */
  restored: 'stateful-apps.io/restored',
} as const;

/** The pods that stop for a swap. @internal */
export function podsOfSwap({ pod, sharedBy }: VolumeSwap): string[] {
  return sharedBy ?? [pod];
}

/** Whether a swap's `graceLimitSeconds` shortens the grace period of a pod. @internal */
export function exceedsGraceLimit(pod: PodFacts, limit = Infinity): boolean {
  const seconds =
    pod.deletionGracePeriodSeconds ?? pod.terminationGracePeriodSeconds ?? 0;
  return seconds > limit && pod.containers.some(it => it.hasPreStop);
}

/** The command of a staging pod. No runtime can execute it, so the volumes are mounted and nothing runs. @internal */
export const STAGING_COMMAND = '/dev/null';

/**
 * The `managedFields` of a recreated PVC. Owning more would make the next
 * server-side apply of its manifest conflict, and so would an empty list.
 *
 * @internal
 */
export const BINDING_ONLY = [
  {
    manager: 'stateful-apps',
    operation: 'Update',
    apiVersion: 'v1',
    fieldsType: 'FieldsV1',
    fieldsV1: { 'f:spec': { 'f:volumeName': {} } },
  },
];

/** Whether a finalizer must keep pods from starting until all have stopped. A PVC that all of them mount does that itself. @internal */
export function needsFinalizer(swaps: readonly VolumeSwap[]): boolean {
  const deleted = swaps.filter(it => it.claimUid);
  return deleted.length > 1 && !deleted.some(it => it.sharedBy);
}

/**
 * When each PVC without a volume gets its new one. Its pod then starts, so that
 * waits until the other pods have stopped. It comes first only if the pod is
 * deleted too, because the StatefulSet would then create an empty PVC.
 *
 * @internal
 */
export function handOverOrder(
  swaps: readonly VolumeSwap[],
): Record<'first' | 'last', VolumeSwap[]> {
  const stopped = swaps.filter(it => it.claimUid).flatMap(podsOfSwap);
  const vacant = swaps.filter(it => !it.claimUid);
  const first = vacant.filter(
    it => it.stalePodUids?.length || stopped.includes(it.pod),
  );
  return { first, last: vacant.filter(it => !first.includes(it)) };
}
