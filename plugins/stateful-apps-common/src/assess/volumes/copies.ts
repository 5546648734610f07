import { ANNOTATION_SNAPSHOTS } from '../../annotations';
import { VolumeView } from '../../model';
import { parseAsideClaim } from '../../model/snapshots';
import { AssessContext, IdentitySlot } from '../context';
import { identityAt } from '../contextQueries';
import { isReady } from '../identityState';
import { followsPrimary } from '../replication/roles';
import { formsQuorum } from '../workload';
import { replicaOfClaim, usableSnapshots } from './snapshots';
import { volumeViews } from './volumeViews';

/** Whether the app copies its data between replicas, as far as its kind, image or peer list shows. @internal */
export function replicates(context: AssessContext): boolean {
  const { set } = context;
  return (
    set.app.kind === 'consul' || formsQuorum(set) || followsPrimary(context)
  );
}

/** The volumes that hold a replica's data, or may. */
function dataVolumes(context: AssessContext, slot: IdentitySlot): VolumeView[] {
  return volumeViews(context, slot).filter(
    it => it.holdsData || it.content === 'maybe-data',
  );
}

/** The names of the PVCs that hold a replica's data. @internal */
export function dataClaims(
  context: AssessContext,
  slot: IdentitySlot,
): string[] {
  const { set } = context;
  return dataVolumes(context, slot).flatMap(({ name, source }) => {
    if (source !== 'persistentVolumeClaim') return [];
    return set.claimTemplates.some(it => it.name === name)
      ? `${name}-${slot.name}`
      : set.templateVolumes.find(it => it.name === name)?.claimName ?? [];
  });
}

/** Replicas on the disks of one node, or on one PVC, are one copy. */
function countPlaces(context: AssessContext, slots = context.slots): number {
  const places = slots.map(slot => {
    const [volume] = dataVolumes(context, slot);
    return volume?.survival === 'survives-pod'
      ? dataClaims(context, slot)[0] ?? volume.name
      : volume?.claim?.pinnedTo?.[0] ?? slot.pod?.nodeName ?? slot.name;
  });
  return new Set(places).size;
}

function countCopies(
  context: AssessContext,
  slots: readonly IdentitySlot[],
): number {
  // A follower's primary is in another StatefulSet, and other Consul servers can be.
  const { set, inputs } = context;
  const hasOutside =
    set.workload?.image?.replication === 'follower' ||
    (inputs.raft?.servers?.length ?? 0) > slots.length;
  return countPlaces(context, slots) + Number(hasOutside);
}

/** The replicas or, for an app that is scaled to 0, those whose PVCs it keeps. @internal */
export function slotsWithData(context: AssessContext): readonly IdentitySlot[] {
  const { set, slots, inputs } = context;
  if (slots.length > 0) return slots;
  const ordinals = inputs.claims
    .filter(it => it.phase === 'Bound' && !parseAsideClaim(it.name))
    .map(it => replicaOfClaim(set, it.name));
  return [...new Set(ordinals)].map(ordinal => identityAt(context, ordinal));
}

/** The copies that outlive their pods, of an app whose replicas each have all data. @internal */
export function lastingCopies(context: AssessContext): number {
  if (!replicates(context) || context.set.workload?.image?.hasShards) return 0;
  const slots = context.slots.filter(
    slot =>
      slot.pod &&
      isReady(slot.pod) &&
      dataVolumes(context, slot).some(it =>
        ['survives-pod', 'dies-with-node'].includes(it.survival),
      ),
  );
  return countPlaces(context, slots);
}

/** The replicas whose data has no known second copy: no other replica, snapshot or backup. @internal */
export function singleCopies(context: AssessContext): IdentitySlot[] {
  const { set, inputs } = context;
  const slots = slotsWithData(context);
  const hasBackup =
    set.annotations[ANNOTATION_SNAPSHOTS] ||
    set.app.consul?.snapshotAgent ||
    inputs.backups?.status?.lastAt;
  if (hasBackup || (replicates(context) && countCopies(context, slots) > 1))
    return [];
  const saved = new Set(usableSnapshots(context).map(it => it.claim));
  return slots.filter(slot => {
    const claims = dataClaims(context, slot);
    return claims.length > 0
      ? claims.some(it => !saved.has(it))
      : dataVolumes(context, slot).length > 0;
  });
}
