import { AssessContext } from '../../../assess/context';
import {
  needsFinalizer,
  podsOfSwap,
  SNAPSHOT_KEYS,
  VolumeSwap,
} from '../../../model';
import { keptClaim, restoredClaim } from '../objects/swapClaims';
import { creationOf, PlannedWrite } from './PlannedWrite';
import { claimGrowth } from './quotas';

type SwapWrites = (
  context: AssessContext,
  swaps: readonly VolumeSwap[],
) => PlannedWrite[];

const resource = 'persistentvolumeclaims';

function deleteClaim(name: string): PlannedWrite {
  return { request: { verb: 'delete', resource, name } };
}

/** Sets the reclaim policy of a PersistentVolume, and can free it for the next PVC. */
export function volumePatch(
  name: string,
  policy: string,
  isReserved = false,
): PlannedWrite {
  const spec = {
    persistentVolumeReclaimPolicy: policy,
    ...(isReserved && { claimRef: { uid: null, resourceVersion: null } }),
  };
  const body = { spec };
  return {
    request: { verb: 'patch', resource: 'persistentvolumes', name, body },
  };
}

/** The deletion of a staging PVC, by a later step or by the rollback. It does not exist yet, so another PVC stands in. */
function unstage(context: AssessContext, swap: VolumeSwap): PlannedWrite[] {
  // The swap's own deletion of the replica's PVC meets the same rules.
  if (swap.claimUid) return [];
  const [other] = context.claims.keys();
  return [
    other
      ? {
          ...deleteClaim(other),
          standsInFor: `The restore keeps that PVC, but must delete its staging PVC ${swap.source}. If the rule covers it too, the restore cannot finish until the rule is lifted.`,
        }
      : { ...deleteClaim(swap.source), isLater: true },
  ];
}

export const stageWrites: SwapWrites = (context, swaps) =>
  swaps.flatMap(swap => {
    const { staging, stagingPod } = swap;
    if (!staging) return [];
    const writes: PlannedWrite[] = [
      {
        request: creationOf(resource, staging),
        hasDefaults: true,
        growth: claimGrowth(context, staging),
      },
      ...unstage(context, swap),
    ];
    if (stagingPod) {
      writes.push({
        request: creationOf('pods', stagingPod),
        ifRejected:
          "The restore tries again with the app's resources, and then continues without mounting the new volume beforehand.",
      });
    }
    return writes;
  });

export const reserveWrites: SwapWrites = ({ claims }, swaps) =>
  swaps.flatMap(({ volume, source }) => {
    const incoming = claims.get(source)?.volumeName;
    return [
      ...(volume ? [volumePatch(volume, 'Retain')] : []),
      ...(incoming
        ? [volumePatch(incoming, 'Retain', true), deleteClaim(source)]
        : []),
    ];
  });

export const swapWrites: SwapWrites = ({ inputs }, swaps) =>
  swaps.flatMap(swap => {
    const writes = inputs.pods
      .filter(it => it.nodeName && podsOfSwap(swap).includes(it.name))
      .map(
        ({ name, uid }): PlannedWrite => ({
          request: {
            verb: 'delete',
            resource: 'pods',
            name,
            ...(swap.lostPodUids?.includes(uid) && { gracePeriodSeconds: 0 }),
          },
        }),
      );
    if (!swap.claimUid) return writes;
    if (needsFinalizer(swaps)) {
      // The prechecks refuse a PVC that has any other finalizer.
      const finalizers = [
        'kubernetes.io/pvc-protection',
        SNAPSHOT_KEYS.finalizer,
      ];
      const body = { metadata: { finalizers } };
      writes.push({
        request: { verb: 'patch', resource, name: swap.claim, body },
      });
    }
    return [
      {
        ...deleteClaim(swap.claim),
        precaution:
          'If its manifest sets volumeName, a selector or a data source, deploy nothing until you have removed that field after the restore. Pause any sync first.',
        inSource: `remove volumeName, the selector and the data source from PVC ${swap.claim}, if it has any. It is now bound to another volume.`,
      },
      ...writes,
    ];
  });

export const settleWrites: SwapWrites = ({ inputs, claims, set }, swaps) => {
  const annotations = { [SNAPSHOT_KEYS.restored]: set.uid };
  const writes: PlannedWrite[] = [];
  for (const swap of swaps) {
    if (swap.claimUid || !claims.has(swap.claim)) {
      const claim = restoredClaim(inputs, swap, swap.volume || undefined);
      writes.push({ request: creationOf(resource, claim), replaces: 1 });
    }
    if (!swap.volume) continue;
    writes.push(
      {
        request: creationOf(resource, keptClaim(inputs, swap)),
        hasDefaults: true,
        // The quota has room only once the source PVC is gone.
        ...(claims.has(swap.source) && { replaces: 1 }),
      },
      volumePatch(swap.volume, swap.policy, true),
    );
  }
  return [
    ...writes,
    {
      request: {
        verb: 'patch',
        resource: 'statefulsets',
        name: set.name,
        body: { metadata: { annotations } },
      },
      toleratedBy: 'gitops',
      ifRejected: 'The data is restored, but the pods may start minutes later.',
    },
  ];
};
