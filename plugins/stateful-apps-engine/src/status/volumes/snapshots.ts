import {
  ANNOTATION_SNAPSHOT_CLASS,
  appUidOf,
  ClaimFacts,
  memoize,
  namedClaims,
  ordinalOfClaim,
  SnapshotsView,
  SnapshotView,
  splitNames,
  StatefulSetFacts,
  VolumeSnapshotClassFacts,
  VolumeSnapshotFacts,
} from '../../common';
import { AssessContext } from '../context';
import { isSuperseded, knownRestores } from './restores';
import { retainedSetsView } from './importCommands';
import { snapshotCopyView } from './snapshotCopy';
import { testResultOf } from './testResults';

/** Another tool can keep thousands of single snapshots, and every view carries the list. */
export const LISTED = 100;
/** The import of one retained snapshot takes about 1 kB of the view. */
const RETAINED_LISTED = 9;

/** The replica that a PVC belongs to. One that the pod template names counts as the first replica's. */
export function replicaOfClaim(set: StatefulSetFacts, name: string): number {
  return namedClaims(set).includes(name)
    ? set.startOrdinal
    : ordinalOfClaim(name);
}

/** The PVCs that the pod template names, and that a container can write to. */
export function writableNamedClaims(set: StatefulSetFacts): string[] {
  return [...new Set(namedClaims(set))].filter(claim =>
    set.templateVolumes.some(({ name, claimName }) => {
      const mounts = set.templateMounts.filter(it => it.volume === name);
      // A block device has no mount.
      return (
        claimName === claim &&
        (mounts.length === 0 || mounts.some(it => !it.readOnly))
      );
    }),
  );
}

/** Whether a snapshot or a replaced volume is from an earlier app of the same name. An import always counts as such. @internal */
export function isOfEarlierApp(
  set: StatefulSetFacts,
  {
    appUid,
    creationTimestamp = '',
    importedFrom,
  }: Pick<VolumeSnapshotFacts, 'appUid' | 'creationTimestamp' | 'importedFrom'>,
): boolean {
  if (importedFrom) return true;
  return appUid
    ? appUid !== appUidOf(set)
    : Date.parse(creationTimestamp) < Date.parse(set.creationTimestamp ?? '');
}

/** Whether a snapshot or a replaced volume is from an earlier app that is not known to have had this app's owners. */
export function isForeign(
  { set, inputs }: AssessContext,
  source: VolumeSnapshotFacts | ClaimFacts,
): boolean {
  return (
    isOfEarlierApp(set, source) &&
    !inputs.snapshots?.inherited?.includes(source.uid)
  );
}

/** Where a foreign snapshot is from, as the end of "It is from". */
export function describeForeignOrigin({ owner }: StatefulSetFacts): string {
  return owner
    ? `an earlier StatefulSet of this name, so it counts as another app's. It has this app's data only if the operator of ${owner.kind} ${owner.name} recreated the StatefulSet. An app keeps access to the snapshots that are taken while it has its catalog owner.`
    : 'an earlier StatefulSet of this name.';
}

export function newestFirst(
  items: readonly VolumeSnapshotFacts[],
): VolumeSnapshotFacts[] {
  return [...items].sort(
    (a, b) =>
      (b.takenAt ?? '').localeCompare(a.takenAt ?? '') ||
      a.name.localeCompare(b.name),
  );
}

/** The snapshots that the app's owner can restore now, newest first. */
export const usableSnapshots = memoize(
  (context: AssessContext): readonly VolumeSnapshotFacts[] =>
    newestFirst(context.inputs.snapshots?.items ?? []).filter(
      it => it.isReady && !it.deletionTimestamp && !isForeign(context, it),
    ),
);

/** The usable snapshots that may be suggested: all but those whose data a restore has replaced. Those that failed a test come last. */
export const currentSnapshots = memoize(
  (context: AssessContext): readonly VolumeSnapshotFacts[] => {
    const restores = knownRestores(context.inputs);
    const rank = (it: VolumeSnapshotFacts) =>
      Number(testResultOf(context.inputs, it) === 'failed');
    return usableSnapshots(context)
      .filter(it => !isSuperseded(restores, it))
      .sort((a, b) => rank(a) - rank(b));
  },
);

/** The newest ready snapshot of these PVCs that `usableSnapshots` omits as foreign. */
export function findForeignSnapshot(
  context: AssessContext,
  claims: ReadonlyArray<{ name: string }>,
): VolumeSnapshotFacts | undefined {
  return newestFirst(context.inputs.snapshots?.items ?? []).find(
    it =>
      it.isReady &&
      !it.deletionTimestamp &&
      isForeign(context, it) &&
      claims.some(({ name }) => name === it.claim),
  );
}

/**
 * The VolumeSnapshotClass for a PVC, or what is missing. Without permission to
 * read the classes or the volume, Kubernetes picks the driver's default.
 */
export function snapshotClassFor(
  { set, inputs, persistentVolumes }: AssessContext,
  { name, volumeName = '', storageClassName }: ClaimFacts,
): { found?: VolumeSnapshotClassFacts; missing?: string } {
  const volume = persistentVolumes.get(volumeName);
  const { classes } = inputs.snapshots ?? {};
  const storage = storageClassName
    ? `StorageClass ${storageClassName}`
    : `The volume of PVC ${name}`;
  if (volume && !volume.driver)
    return {
      missing: `${storage} has no CSI driver, which snapshots require.`,
    };
  if (!volume || !classes) return {};
  const { parameters } =
    inputs.storageClasses.find(it => it.name === storageClassName) ?? {};
  const isElsewhere = ({ parameters: own }: VolumeSnapshotClassFacts) =>
    own?.clusterid &&
    parameters?.clusterid &&
    own.clusterid !== parameters.clusterid;
  const fitting = classes.filter(
    it => it.driver === volume.driver && !isElsewhere(it),
  );
  const named = splitNames(
    set.annotations[ANNOTATION_SNAPSHOT_CLASS]?.toLowerCase() ?? '',
  );
  if (named.length > 0) {
    const chosen = fitting.find(it => named.includes(it.name));
    return chosen
      ? { found: chosen }
      : {
          missing: `The annotation ${ANNOTATION_SNAPSHOT_CLASS} names no VolumeSnapshotClass that fits PVC ${name}.`,
        };
  }
  const found =
    fitting.length === 1 ? fitting[0] : fitting.find(it => it.isDefault);
  if (found) return { found };
  return {
    missing:
      fitting.length > 0
        ? `${storage} has no default VolumeSnapshotClass for its driver ${volume.driver}. Name one in the app's annotation ${ANNOTATION_SNAPSHOT_CLASS}.`
        : `${storage} has no VolumeSnapshotClass for its driver ${volume.driver}${parameters?.clusterid ? ' and its clusterID' : ''}.`,
  };
}

/** Why no snapshot of this app is restored, and what to use instead. */
export function whyNeverRestored({
  app,
  workload,
}: StatefulSetFacts): string | undefined {
  if (app.kind === 'consul') {
    return "Consul is not restored from volume snapshots: a server would forget its votes, or catch up again. Restore one of Consul's backups, or resync one server from its menu.";
  }
  return app.provider?.id === 'etcd' || workload?.image?.name === 'etcd'
    ? 'etcd is not restored from volume snapshots: one member would crash, and the revision of all would go back, which misleads watchers. Restore it by hand with etcdutl: dist-packages/docs/restore-by-hand.md#restore-etcd'
    : undefined;
}

function snapshotView(
  context: AssessContext,
  facts: VolumeSnapshotFacts,
): SnapshotView {
  const { set, inputs } = context;
  const { name, claim = '', takenAt, isReady, className, content } = facts;
  const policy = content?.isRetained ? 'Retain' : 'Delete';
  // The class says nothing about a pre-provisioned content.
  const ofClass = facts.importedFrom
    ? undefined
    : inputs.snapshots?.classes?.find(it => it.name === className)
        ?.deletionPolicy;
  const state = isReady ? 'ready' : 'pending';
  const test = testResultOf(inputs, facts);
  return {
    name,
    claim,
    ordinal: replicaOfClaim(set, claim),
    state: facts.deletionTimestamp ? 'deleting' : state,
    takenAt,
    bytes: facts.restoreBytes,
    error: isReady ? undefined : facts.error,
    set: facts.set,
    scheduledSet: facts.scheduledSet,
    deletionPolicy: content ? policy : ofClass,
    ...(test && { test }),
    ...(facts.importedFrom && { isImported: true }),
    ...(isForeign(context, facts) && { isForeign: true }),
  };
}

/** The snapshots of an app's PVCs. Consul has its backups, so it shows them only if there are any. */
export function snapshotsView(
  context: AssessContext,
  isAfterLoss: (snapshot: VolumeSnapshotFacts) => boolean = () => false,
): SnapshotsView | undefined {
  const { set, inputs } = context;
  const named = writableNamedClaims(set);
  if (!inputs.snapshots || set.claimTemplates.length + named.length === 0)
    return undefined;
  const { items, unreadable } = inputs.snapshots;
  if (set.app.kind === 'consul' && items.length === 0) return undefined;
  const names =
    set.claimTemplates.length > 0
      ? context.slots.flatMap(slot =>
          set.claimTemplates.map(({ name }) => `${name}-${slot.name}`),
        )
      : named;
  const missing = names
    .flatMap(name => context.claims.get(name) ?? [])
    .map(claim => snapshotClassFor(context, claim).missing);
  // A set can leave out a PVC that the pod template names.
  const isPossible = names === named && missing.includes(undefined);
  const unavailable = unreadable ?? (!isPossible && missing.find(Boolean));
  const sorted = newestFirst(items);
  const restores = knownRestores(inputs);
  // No set is cut, because its rows offer its restore and its deletion.
  const omitted = new Set(
    sorted.filter(it => !it.set && !it.scheduledSet).slice(LISTED),
  );
  return {
    items: sorted
      .filter(it => !omitted.has(it))
      .map(it => ({
        ...snapshotView(context, it),
        ...(isAfterLoss(it) && { isAfterLoss: true }),
        ...(isSuperseded(restores, it) && { isSuperseded: true }),
      })),
    ...(omitted.size > 0 && { omitted: omitted.size }),
    ...(unavailable && { unavailable }),
    newestAt: usableSnapshots(context)[0]?.takenAt,
    notRestored: whyNeverRestored(set),
    copy: snapshotCopyView(context),
    ...retainedSetsView(inputs.snapshots.retained ?? [], RETAINED_LISTED),
  };
}
