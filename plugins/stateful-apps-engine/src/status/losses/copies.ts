import {
  AppDescription,
  memoize,
  parseAsideClaim,
  VolumeView,
} from '../../common';
import { isEmpty, toServerView } from '../consul/serverView';
import { hasProbablyLostData } from '../consul/tokenRejection';
import { AssessContext, IdentitySlot } from '../context';
import { identityAt, timeSince } from '../contextQueries';
import { isReady } from '../identityState';
import {
  appearsToFollowPrimary,
  replicationEvidence,
} from '../replication/description';
import { sharingSiblings } from '../replication/siblings';
import { replicaOfClaim, usableSnapshots } from '../volumes/snapshots';
import { snapshotStorage } from '../volumes/snapshotStorage';
import { volumeViews } from '../volumes/volumeViews';
import { appearsToVote } from '../workload';

/** Whether the app appears to copy its data between replicas. */
export function appearsToReplicate(context: AssessContext): boolean {
  const { set } = context;
  return (
    set.app.kind === 'consul' ||
    appearsToVote(set) ||
    appearsToFollowPrimary(context)
  );
}

/** The volumes that hold a replica's data, or may. */
export function dataVolumes(
  context: AssessContext,
  slot: IdentitySlot,
): VolumeView[] {
  const { cacheVolumes = [] } = context.set.workload ?? {};
  return volumeViews(context, slot).filter(
    it =>
      (it.holdsData || it.content === 'maybe-data') &&
      !cacheVolumes.includes(it.name),
  );
}

/** The names of the PVCs that hold a replica's data. */
export function dataClaims(
  context: AssessContext,
  slot: IdentitySlot,
): string[] {
  return claimNames(context, slot, dataVolumes(context, slot));
}

/** The names of the PVCs behind some of a replica's volumes. */
export function claimNames(
  { set }: AssessContext,
  slot: IdentitySlot,
  volumes: readonly VolumeView[],
): string[] {
  return volumes.flatMap(({ name, source }) => {
    if (source !== 'persistentVolumeClaim') return [];
    return set.claimTemplates.some(it => it.name === name)
      ? `${name}-${slot.name}`
      : (set.templateVolumes.find(it => it.name === name)?.claimName ?? []);
  });
}

/** Replicas on the disks of one node, or on one PVC, are one copy. */
function countPlaces(context: AssessContext, slots = context.slots): number {
  const places = slots.map(slot => {
    const [volume] = dataVolumes(context, slot);
    // All such copies may be on one node.
    if (volume?.singleCopy === 'unknown-node') return volume.singleCopy;
    return volume?.survival === 'survives-pod'
      ? (dataClaims(context, slot)[0] ?? volume.name)
      : (volume?.claim?.pinnedTo?.[0] ?? slot.pod?.nodeName ?? slot.name);
  });
  return new Set(places).size;
}

/** The replicas or, for an app that is scaled to 0, those whose PVCs it keeps. */
export function slotsWithData(context: AssessContext): readonly IdentitySlot[] {
  const { set, slots, inputs } = context;
  if (slots.length > 0) return slots;
  const ordinals = inputs.claims
    .filter(it => it.phase === 'Bound' && !parseAsideClaim(it.name))
    .map(it => replicaOfClaim(set, it.name));
  return [...new Set(ordinals)].map(ordinal => identityAt(context, ordinal));
}

/** An older snapshot or backup shows that its schedule has stopped. */
const COPY_AGE_MS = 30 * 86_400_000;

const isLasting = ({ survival }: VolumeView): boolean =>
  survival !== 'dies-with-pod' && survival !== 'dies-with-container';

/** The ready copies that outlive their pods, of an app whose members report that each has all data. */
export function lastingCopies(context: AssessContext): number {
  if (replicationEvidence(context).observed.data?.value !== 'all') return 0;
  if (hasProbablyLostData(context)) return 0;
  const isKnownEmpty = (slot: IdentitySlot) => {
    const { view } = toServerView(context, slot);
    return view && isEmpty(view);
  };
  const slots = context.slots.filter(
    slot =>
      slot.pod &&
      isReady(slot.pod) &&
      !isKnownEmpty(slot) &&
      dataVolumes(context, slot).some(it =>
        ['survives-pod', 'dies-with-node'].includes(it.survival),
      ),
  );
  return countPlaces(context, slots);
}

/** The PVCs that have a snapshot which still counts as a copy, and is not on their node. */
function savedClaims(context: AssessContext): Set<string | undefined> {
  return new Set(
    usableSnapshots(context)
      .filter(it => (timeSince(context, it.takenAt) ?? 0) <= COPY_AGE_MS)
      .filter(it => snapshotStorage(context, it).survives.node.answer !== 'no')
      .map(it => it.claim),
  );
}

/** The one description of an app that the plugin does not query. */
export function describeApp(context: AssessContext): AppDescription {
  const { set } = context;
  const { votes, data } = replicationEvidence(context).apparent;
  const siblings = sharingSiblings(context);
  const volumes = dataVolumes(
    context,
    context.slots[0] ?? identityAt(context, set.startOrdinal),
  );
  const holding = volumes.filter(it => it.holdsData).map(it => it.name);
  const { dataVolumes: stated, configured, image } = set.workload ?? {};
  const source =
    (configured?.includes('dataVolumes') && 'config') ||
    (stated && 'annotation') ||
    (image?.dataDirectories ? 'image' : 'template');
  return {
    members: siblings.reduce((sum, it) => sum + it.replicas, set.replicas),
    votes:
      votes ??
      (siblings.some(it => it.quorumBy)
        ? { value: true, source: 'template' }
        : undefined),
    data: volumes.length === 0 ? { value: 'none', source } : data,
    ...(holding.length > 0 && { volumes: { value: holding, source } }),
  };
}

/**
 * The replicas whose data has no known second copy that lasts: no other replica,
 * snapshot or backup. Unless `isCertain`, the app may replicate it, or have none.
 */
export const singleCopies = memoize(
  (
    context: AssessContext,
  ): { slots: IdentitySlot[]; isCertain: boolean } | undefined => {
    const { inputs } = context;
    const hasBackup =
      (timeSince(context, inputs.backups?.status?.lastAt) ?? Infinity) <=
      COPY_AGE_MS;
    if (hasBackup) return undefined;
    const all = slotsWithData(context);
    const saved = savedClaims(context);
    const slots = all.filter(slot => {
      const claims = dataClaims(context, slot);
      return claims.length > 0
        ? claims.some(it => !saved.has(it)) ||
            dataVolumes(context, slot).some(
              it => it.holdsData && !it.claim && !isLasting(it),
            )
        : dataVolumes(context, slot).length > 0;
    });
    if (slots.length === 0) return undefined;
    if (
      !slots.some(slot => dataVolumes(context, slot).some(it => it.holdsData))
    )
      return { slots, isCertain: false };

    const { known, apparent } = replicationEvidence(context);
    const { data, primary } = apparent;
    const siblings = data?.value === 'own' ? [] : sharingSiblings(context);
    const lasting = all.filter(slot =>
      dataVolumes(context, slot).some(it => it.holdsData && isLasting(it)),
    );
    // A follower's primary can be in a StatefulSet that is no sibling, and other Consul servers can be.
    const hasOutside =
      (primary === 'outside' && siblings.length === 0) ||
      (inputs.raft?.servers?.length ?? 0) > all.length;
    const ownDisks = lasting
      .filter(
        slot => dataVolumes(context, slot)[0].survival === 'dies-with-node',
      )
      .map(it => it.pod?.nodeName);
    const elsewhere = siblings
      // Replicas copy a primary that has restarted empty.
      .filter(it => !it.lacks && (it.role !== 'replica' || lasting.length > 0))
      .flatMap(it => it.ready)
      .filter(it => !ownDisks.includes(it.nodeName));
    const places = countPlaces(context, lasting) + elsewhere.length;
    if (known.data?.value === 'all' && places + Number(hasOutside) > 1)
      return undefined;
    return {
      slots,
      isCertain: data?.value === 'own' || (places < 2 && !hasOutside),
    };
  },
);
