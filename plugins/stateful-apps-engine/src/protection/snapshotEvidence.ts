import {
  ANNOTATION_SNAPSHOTS,
  memoize,
  RECENT_BACKUP_MS,
  VolumeSnapshotFacts,
  VolumeView,
} from '../common';
import { AssessContext, IdentitySlot } from '../status/context';
import { isLive, timeSince } from '../status/contextQueries';
import {
  claimNames,
  dataClaims,
  dataVolumes,
  slotsWithData,
} from '../status/losses/copies';
import { usableSnapshots } from '../status/volumes/snapshots';

/** Unlike other causes of unreadable snapshots, this one shows that there are none. @internal */
export const NO_SNAPSHOT_CRDS = 'The cluster has no VolumeSnapshot CRDs.';

/** What evidence has to cover. */
interface AppData {
  /** The PVCs that hold data, or may. */
  claims: string[];
  /** The other volumes that hold data, or may. No snapshot saves them. */
  offClaims: VolumeView[];
  /** Whether one replica's data is on several PVCs. */
  isSplit: boolean;
  isInMemory: boolean;
}

export const appData = memoize((context: AssessContext): AppData => {
  const all = slotsWithData(context);
  const replicas = all.filter(it => it.role === 'replica');
  const slots = replicas.length > 0 ? replicas : all;
  const { image, dataVolumes: stated } = context.set.workload ?? {};
  // Every mounted PVC needs a snapshot, but only the stated ones must match each other.
  const isSplit = (slot: IdentitySlot) => {
    const volumes = dataVolumes(context, slot).filter(
      it => stated?.includes(it.name) ?? true,
    );
    return new Set(claimNames(context, slot, volumes)).size > 1;
  };
  return {
    claims: [...new Set(slots.flatMap(slot => dataClaims(context, slot)))],
    offClaims: slots
      .flatMap(slot => dataVolumes(context, slot))
      .filter(
        it =>
          it.source !== 'persistentVolumeClaim' && it.survival !== 'not-data',
      ),
    isSplit: slots.some(isSplit),
    isInMemory:
      Boolean(image?.savesNothing) &&
      stated?.length !== 0 &&
      context.slots.length > 0,
  };
});

/** The backup tool that the app's annotation names. */
export function declaredTool({ set }: AssessContext): string | undefined {
  const tool = set.annotations[ANNOTATION_SNAPSHOTS]?.trim().slice(0, 63) ?? '';
  return /^(none|off|false|no|disabled|never|0)?$/i.test(tool)
    ? undefined
    : tool;
}

/** Whether a snapshot is of the present PVC, and not of an earlier one of its name. */
function isOfPresentClaim(
  context: AssessContext,
  { claim: name = '', auto, takenAt = '', importedFrom }: VolumeSnapshotFacts,
): boolean {
  const claim = context.claims.get(name);
  if (!claim || importedFrom) return false;
  return auto
    ? auto.claimUid === claim.uid
    : !(Date.parse(takenAt) < Date.parse(claim.creationTimestamp ?? ''));
}

/** The first of these snapshots for each PVC with data that has one. */
function firstPerClaim(
  context: AssessContext,
  snapshots: readonly VolumeSnapshotFacts[],
): VolumeSnapshotFacts[] {
  if (snapshots.length === 0 || !isLive(context, 'persistentvolumeclaims'))
    return [];
  const byClaim = new Map(
    snapshots
      .filter(it => isOfPresentClaim(context, it))
      .reverse()
      .map(it => [it.claim, it]),
  );
  return appData(context).claims.flatMap(name => byClaim.get(name) ?? []);
}

/** The latest set of a working schedule. An earlier set can be months old. */
export function scheduledEvidence(
  context: AssessContext,
): VolumeSnapshotFacts[] {
  const { state, status } = context.inputs.snapshotSchedule ?? {};
  if (state !== 'active' || status?.state !== 'ok') return [];
  const scheduled = usableSnapshots(context).filter(it => it.auto);
  const latest = scheduled.filter(
    it => !(Date.parse(it.takenAt ?? '') < Date.parse(status.lastAt ?? '')),
  );
  // A newer set may be only partly ready.
  return [...new Set(latest.map(it => it.set))]
    .map(name =>
      firstPerClaim(
        context,
        scheduled.filter(it => it.set === name),
      ),
    )
    .reduce((most, it) => (it.length > most.length ? it : most), []);
}

function recentForMs(context: AssessContext, it: VolumeSnapshotFacts): number {
  return RECENT_BACKUP_MS - (timeSince(context, it.takenAt) ?? Infinity);
}

/** Another tool's recent snapshots. Without a known tool, they may be manual. */
export const toolEvidence = memoize((context: AssessContext) => {
  const tool = declaredTool(context);
  return firstPerClaim(
    context,
    usableSnapshots(context).filter(
      it =>
        !it.set && (it.scheduledSet ?? tool) && recentForMs(context, it) > 0,
    ),
  );
});

/** When to assess the app again, because no event marks the end of another tool's evidence. @internal */
export function toolEvidenceLeftMs(context: AssessContext): number {
  return Math.min(...toolEvidence(context).map(it => recentForMs(context, it)));
}
