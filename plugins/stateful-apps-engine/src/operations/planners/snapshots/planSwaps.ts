import { VolumeSwap } from '../../../common';
import { AssessContext } from '../../../status/context';
import { ownMetadata } from '../../steps/objects/ownMetadata';
import { placeVolumes } from './placeVolumes';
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

function swapOf(
  context: AssessContext,
  target: RestoreTarget,
  id: string,
): VolumeSwap {
  const { inputs, slots, nodes, persistentVolumes } = context;
  const { name, slot, claim, template } = target;
  const known = template ? claim : lastKnownClaim(target);
  const like = claimMetadataOf(context, target);
  const volume = (claim?.phase === 'Bound' && claim.volumeName) || '';
  const {
    reclaimPolicy = 'Retain',
    volumeAttributesClassName: attributesClass,
  } = persistentVolumes.get(volume) ?? {};
  const claimUid =
    claim?.volumeName || claim?.phase === 'Lost' ? claim.uid : '';
  const users = template ? [slot] : slots;
  const scheduled = users.flatMap(({ pod }) => (pod?.nodeName ? pod : []));
  const lost = scheduled.filter(
    it => nodes.get(it.nodeName!)?.ready !== 'True',
  );
  return {
    pod: slot.name,
    claim: name,
    claimUid,
    labels: { ...like.labels, ...lossLabel(context, target.source) },
    volume,
    policy: reclaimPolicy,
    source: target.source.aside?.name ?? `${name}-staged-${id}`,
    kept: `${name}-replaced-${id}`,
    ...(lost.length > 0 && { lostPodUids: lost.map(it => it.uid) }),
    ...(!claimUid && { stalePodUids: scheduled.map(it => it.uid) }),
    ...(template &&
      attributesClass !== template.volumeAttributesClassName && {
        attributesClass,
      }),
    ...(!template && {
      sharedBy: users.map(it => it.name),
      manifest: {
        annotations: {
          ...like.annotations,
          ...(known !== target.source.aside && known?.ownerAnnotations),
        },
        size: known?.requestedBytes
          ? exactSize(known.requestedBytes)
          : undefined,
      },
    }),
    keptMetadata: ownMetadata(inputs, 'kept', {
      like,
      own: { labels: lossLabel(context, { claim: name, takenAt: inputs.now }) },
    }),
  };
}

/** One swap per PVC, with the objects that bring in its new volume. */
export function planSwaps(
  context: AssessContext,
  { targets, replicas }: RestoreScope,
): VolumeSwap[] {
  const id = restoreId(targets);
  const swaps = targets.map(it => swapOf(context, it, id));
  if (targets[0].source.aside) return swaps;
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
