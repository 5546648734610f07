import { VolumeSwap } from '../../../common';
import { AssessContext } from '../../../status/context';
import {
  isSameRestore,
  knownRestores,
  restoreLabel,
  RestoreMark,
  restoreMarkOf,
  unixSeconds,
} from '../../../status/volumes/restores';
import { ownMetadata } from '../../steps/objects/ownMetadata';
import { placeVolumes } from './placeVolumes';
import { ReplicaClaim } from './replicaClaims';
import { RestoreScope } from './restoreScope';
import {
  claimMetadataOf,
  lastKnownClaim,
  lossLabel,
  nextClaimOf,
  RestoreTarget,
} from './restoreSources';
import { exactSize, stagingClaim, stagingPod } from './staging';

/** Each restore replaces the PVC, so its UID names this restore. Without a PVC, nothing of that name remains. */
function restoreId(targets: readonly RestoreTarget[]): string {
  const { snapshot, aside } = targets[0].source;
  const { uid } =
    targets.find(it => it.claim?.volumeName)?.claim ?? snapshot ?? aside!;
  return `v${uid.replace(/[^0-9a-z]/g, '').slice(0, 6)}`;
}

function markOf(
  { inputs }: AssessContext,
  { targets, isWhole }: RestoreScope,
): RestoreMark {
  const restores = knownRestores(inputs);
  const { aside } = targets[0].source;
  const undone = aside && restoreMarkOf(aside);
  // A replaced volume has the data from just before its restore.
  const replacedAt = restores.find(it => isSameRestore(it, undone))?.at;
  return {
    sequence: Math.max(0, ...restores.map(it => it.sequence)) + 1,
    dataAt: replacedAt
      ? replacedAt - 1
      : Math.max(...targets.map(it => unixSeconds(it.source.takenAt))),
    isWhole,
    isUndo: aside && !undone?.isUndo,
  };
}

/** Takes a PVC's volume from its replica, and keeps it under another name. */
function setAside(
  context: AssessContext,
  target: ReplicaClaim,
  id: string,
  mark: RestoreMark,
): VolumeSwap {
  const { inputs, slots, nodes, persistentVolumes } = context;
  const { name, slot, claim, template } = target;
  const volume = (claim?.phase === 'Bound' && claim.volumeName) || '';
  const claimUid =
    claim?.volumeName || claim?.phase === 'Lost' ? claim.uid : '';
  const users = template ? [slot] : slots;
  const scheduled = users.flatMap(({ pod }) => (pod?.nodeName ? pod : []));
  const lost = scheduled.filter(
    it => nodes.get(it.nodeName!)?.ready !== 'True',
  );
  const labels = {
    ...lossLabel(context, { claim: name, takenAt: inputs.now }),
    ...restoreLabel(mark),
  };
  return {
    pod: slot.name,
    claim: name,
    claimUid,
    labels: {},
    volume,
    policy: persistentVolumes.get(volume)?.reclaimPolicy ?? 'Retain',
    source: '',
    kept: `${name}-replaced-${id}`,
    ...(lost.length > 0 && { lostPodUids: lost.map(it => it.uid) }),
    ...(!claimUid && { stalePodUids: scheduled.map(it => it.uid) }),
    keptMetadata: ownMetadata(inputs, 'kept', {
      like: claimMetadataOf(context, target),
      own: { labels },
    }),
  };
}

function swapOf(
  context: AssessContext,
  target: RestoreTarget,
  id: string,
  mark: RestoreMark,
): VolumeSwap {
  const { name, claim, template, source } = target;
  const known = template ? claim : lastKnownClaim(target);
  const like = claimMetadataOf(context, target);
  const swap = setAside(context, target, id, mark);
  const attributesClass = context.persistentVolumes.get(
    swap.volume,
  )?.volumeAttributesClassName;
  return {
    ...swap,
    labels: {
      ...like.labels,
      ...lossLabel(context, source),
      ...restoreLabel(mark),
    },
    source: source.aside?.name ?? `${name}-staged-${id}`,
    ...(source.aside && { sourceLabels: source.aside.labels }),
    ...(template &&
      attributesClass !== template.volumeAttributesClassName && {
        attributesClass,
      }),
    ...(!template && {
      sharedBy: context.slots.map(it => it.name),
      manifest: {
        annotations: {
          ...like.annotations,
          ...(known !== source.aside && known?.ownerAnnotations),
        },
        size: known?.requestedBytes
          ? exactSize(known.requestedBytes)
          : undefined,
      },
    }),
  };
}

/** One swap per PVC, with the objects that bring in its new volume. */
export function planSwaps(
  context: AssessContext,
  scope: RestoreScope,
): VolumeSwap[] {
  const id = restoreId(scope.targets);
  const mark = markOf(context, scope);
  const swaps = scope.targets.map(it => swapOf(context, it, id, mark));
  return [
    ...(scope.targets[0].source.aside
      ? swaps
      : withStaging(context, scope, swaps, id)),
    ...scope.emptied.map(it =>
      setAside(context, it, id, { ...mark, isEmptied: true }),
    ),
  ];
}

function withStaging(
  context: AssessContext,
  { targets, replicas }: RestoreScope,
  swaps: VolumeSwap[],
  id: string,
): VolumeSwap[] {
  const places = placeVolumes(context, targets, replicas);
  const moving = targets.flatMap(({ slot }) =>
    slot.pod?.nodeName && slot.pod.nodeName === places.get(slot.ordinal)!.home
      ? []
      : slot.name,
  );
  return swaps.map((swap, index) => {
    const place = places.get(targets[index].slot.ordinal)!;
    const claims = swaps.flatMap(({ pod, source }, other) =>
      pod === swap.pod
        ? {
            name: source,
            isBlock:
              nextClaimOf(context, targets[other]).volumeMode === 'Block',
          }
        : [],
    );
    return {
      ...swap,
      staging: stagingClaim(context, targets[index], swap.source, place.home),
      fallbackNode: place.fallback,
      ...(claims[0].name === swap.source && {
        stagingPod: stagingPod(context, {
          id,
          place,
          ignored: [...new Set([swap.pod, ...moving])],
          claims,
        }),
      }),
    };
  });
}
