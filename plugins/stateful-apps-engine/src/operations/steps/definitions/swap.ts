import {
  exceedsGraceLimit,
  needsFinalizer,
  podsOfSwap,
  SNAPSHOT_KEYS,
  VolumeSwap,
} from '../../../common';
import { AssessContext } from '../../../status/context';
import { Effect, ordinalsOf } from '../effects';
import { keptClaim, restoredClaim } from '../objects/swapClaims';
import { rebindingInSource } from '../writes/inSource';
import {
  creationOf,
  incidental,
  NEW_VOLUME,
  PlannedWrite,
  untriedPatch,
  UntriedWrite,
} from '../writes/PlannedWrite';
import { claimGrowth } from '../writes/quotas';
import {
  deletionOf,
  finalizersPatch,
  patchOf,
  volumePatch,
  wakePatch,
} from '../writes/requests';
import { OWNER_CHECK, VOLUME_ACCESS } from './permissions';
import { none, StepDefinitions, WritesOf } from './StepDefinition';

type Write = PlannedWrite | UntriedWrite;

const resource = 'persistentvolumeclaims';

function deleteClaim(name: string): PlannedWrite {
  return { request: deletionOf(resource, name) };
}

function patchVolume(
  name: string,
  policy: string,
  isReserved = false,
): PlannedWrite {
  return { request: volumePatch(name, { policy, isReserved }) };
}

/** Frees the incoming volume from its PVC, when neither may exist yet. */
function freeIncoming({ source }: VolumeSwap): Write[] {
  if (!source) return [];
  return [
    incidental('patch', 'persistentvolumes', NEW_VOLUME),
    incidental('delete', resource, source),
  ];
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

const stageWrites: WritesOf<'stage-volumes'> = ({ swaps }, { context }) =>
  swaps.flatMap(swap => {
    const { staging, stagingPod } = swap;
    if (!staging) return [];
    const writes: Write[] = [
      {
        request: creationOf(resource, staging),
        hasDefaults: true,
        growth: claimGrowth(context, staging),
      },
      ...unstage(context, swap),
    ];
    if (stagingPod) {
      writes.push(
        {
          request: creationOf('pods', stagingPod),
          ifRejected:
            "The restore tries again with the app's resources, and then continues without mounting the new volume beforehand.",
        },
        incidental('delete', 'pods', swap.source),
      );
    }
    return writes;
  });

const reserveWrites: WritesOf<'reserve-volumes'> = ({ swaps }, { context }) =>
  swaps.flatMap(swap => {
    const { volume, source } = swap;
    const incoming = context.claims.get(source)?.volumeName;
    return [
      ...(volume ? [patchVolume(volume, 'Retain')] : []),
      ...(incoming
        ? [patchVolume(incoming, 'Retain', true), deleteClaim(source)]
        : freeIncoming(swap)),
    ];
  });

const replaceWrites: WritesOf<'swap-volumes'> = (
  { swaps, graceLimitSeconds },
  { context },
) =>
  swaps.flatMap(swap => {
    const writes: Write[] = context.inputs.pods
      .filter(it => it.nodeName && podsOfSwap(swap).includes(it.name))
      .map((pod): PlannedWrite => ({
        request: {
          verb: 'delete',
          resource: 'pods',
          name: pod.name,
          ...(exceedsGraceLimit(pod, graceLimitSeconds) && {
            gracePeriodSeconds: graceLimitSeconds,
          }),
          ...(swap.lostPodUids?.includes(pod.uid) && {
            gracePeriodSeconds: 0,
          }),
        },
      }));
    // The pod that holds a PVC by then need not be the pod that the plan saw.
    writes.push(
      ...podsOfSwap(swap).map(it => incidental('delete', 'pods', it)),
    );
    if (!swap.claimUid)
      return [
        { ...untriedPatch(resource, swap.claim), ...rebindingInSource(swap) },
        ...writes,
        ...freeIncoming(swap),
      ];
    if (needsFinalizer(swaps)) {
      // The prechecks refuse a PVC that has any other finalizer.
      const finalizers = [
        'kubernetes.io/pvc-protection',
        SNAPSHOT_KEYS.finalizer,
      ];
      writes.push({ request: finalizersPatch(swap.claim, finalizers) });
    }
    return [
      { ...deleteClaim(swap.claim), ...rebindingInSource(swap) },
      ...writes,
    ];
  });

const swapWrites: WritesOf<'swap-volumes'> = (action, subject) => {
  const spec = { replicas: action.scaleTo };
  const request = patchOf('statefulsets', subject.context.set.name, { spec });
  return [
    ...(action.scaleTo ? [{ request }] : []),
    ...replaceWrites(action, subject),
  ];
};

/** Returns the incoming volume to its PVC, and deletes what the restore has staged. */
function rollbackWrites(swap: VolumeSwap): Write[] {
  return [
    incidental('delete', 'pods', swap.source),
    incidental('create', resource, swap.source),
    ...freeIncoming(swap),
  ];
}

const settleWrites: WritesOf<'settle-volumes'> = ({ swaps }, { context }) => {
  const { inputs, claims, set } = context;
  const filled = swaps.filter(it => it.source);
  const writes = filled.flatMap(rollbackWrites);
  for (const swap of filled) {
    if (swap.claimUid || !claims.has(swap.claim)) {
      const claim = restoredClaim(inputs, swap, swap.volume || undefined);
      writes.push({ request: creationOf(resource, claim), replaces: 1 });
    } else writes.push(incidental('create', resource, swap.claim));
    // The new PVC gets the metadata and the attributes of the old one.
    writes.push(incidental('patch', resource, swap.claim));
    // A new pod may get a node that cannot mount its volume.
    writes.push(
      ...podsOfSwap(swap).map(it => incidental('delete', 'pods', it)),
    );
  }
  for (const swap of swaps.filter(it => it.volume)) {
    writes.push(
      {
        request: creationOf(resource, keptClaim(inputs, swap)),
        hasDefaults: true,
        // The quota has room only once the source PVC is gone.
        ...((!swap.source || claims.has(swap.source)) && { replaces: 1 }),
      },
      patchVolume(swap.volume, swap.policy, true),
    );
  }
  return [
    ...writes,
    {
      request: wakePatch(set.name, set.uid),
      toleratedBy: 'gitops',
      ifRejected: 'The data is restored, but the pods may start minutes later.',
    },
  ];
};

/** The steps that replace volumes with restored ones. */
export const SWAP_STEPS = {
  'stage-volumes': {
    change: 'confirmed',
    isTransfer: true,
    rbac: [...OWNER_CHECK, 'create persistentvolumeclaims'],
    effects: none,
    writes: stageWrites,
  },
  'reserve-volumes': {
    change: 'confirmed',
    rbac: [...VOLUME_ACCESS, 'delete persistentvolumeclaims'],
    effects: ({ swaps }) =>
      swaps.map(({ claim }) => ({ type: 'keeps-volume', claim })),
    writes: reserveWrites,
  },
  'swap-volumes': {
    change: 'confirmed',
    rbac: ['patch persistentvolumeclaims', 'patch statefulsets', 'delete pods'],
    effects: ({ swaps }, context) => {
      const ordinals = ordinalsOf(
        context,
        swaps.flatMap(podsOfSwap).map(pod => ({ pod })),
      );
      return [
        ...swaps.map(({ claim }): Effect => ({ type: 'deletes-claim', claim })),
        { type: 'stops-pods', ordinals, isRestore: true },
        { type: 'starts-pods', ordinals },
      ];
    },
    writes: swapWrites,
  },
  'settle-volumes': {
    change: 'confirmed',
    rbac: [...VOLUME_ACCESS, 'patch statefulsets'],
    effects: none,
    writes: settleWrites,
  },
} satisfies Partial<StepDefinitions>;
