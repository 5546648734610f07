import { LABEL_MANAGED_BY, MANAGED_BY } from '../../annotations';
import { AssessContext } from '../../assess/context';
import { VolumeSwap } from '../../model';
import { placeVolumes } from './placeVolumes';
import { RestoreScope } from './restoreScope';
import { lastKnownClaim, nextClaimOf, RestoreTarget } from './restoreSources';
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
  const { set, slots, nodes, persistentVolumes } = context;
  const { name, slot, claim, template } = target;
  const known = template ? claim : lastKnownClaim(target);
  const labels = { ...(known?.labels ?? (template && set.matchLabels)) };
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
    labels,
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
        annotations: { ...known?.annotations, ...known?.ownerAnnotations },
        size: known?.requestedBytes
          ? exactSize(known.requestedBytes)
          : undefined,
      },
    }),
    // Argo CD would prune a PVC with a chart's labels.
    ...(labels[LABEL_MANAGED_BY] === MANAGED_BY && {
      keptMetadata: { labels, annotations: { ...claim?.annotations } },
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
  const restored = [...new Set(swaps.map(it => it.pod))];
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
        stagingPod: stagingPod(context, { id, place, restored, claims }),
      }),
    };
  });
}
