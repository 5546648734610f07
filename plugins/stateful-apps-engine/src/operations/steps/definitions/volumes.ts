import { parseQuantity } from '../../../common';
import { ephemeralClaims } from '../objects/ephemeralClaims';
import { preparedClaim } from '../objects/manifests';
import {
  creationOf,
  incidental,
  PlannedWrite,
  untriedPatch,
  UntriedWrite,
} from '../writes/PlannedWrite';
import { claimGrowth, storageGrowth } from '../writes/quotas';
import { deletionOf, expansionPatch, volumePatch } from '../writes/requests';
import { OWNER_CHECK, VOLUME_ACCESS } from './permissions';
import { none, StepDefinitions, WritesOf } from './StepDefinition';

const CLAIMS = 'persistentvolumeclaims';

const expandClaims: WritesOf<'expand-claims'> = (
  { claims, size },
  { context },
) =>
  claims.map(({ claim }) => {
    const { storageClassName, requestedBytes = 0 } =
      context.claims.get(claim) ?? {};
    const bytes = Math.max((parseQuantity(size) ?? 0) - requestedBytes, 0);
    return {
      request: expansionPatch(claim, size),
      growth: storageGrowth(storageClassName, bytes, 0),
      precaution: `Change the size to ${size} in that source instead, which expands the volume too.`,
      ...(parseQuantity(size) === requestedBytes && { toleratedBy: 'all' }),
    };
  });

const createClaims: WritesOf<'create-claims'> = (action, { context }) =>
  action.claims.flatMap((each): Array<PlannedWrite | UntriedWrite> => {
    // An earlier attempt's PVC is used again.
    if (context.inputs.storage?.claims.some(it => it.name === each.claim))
      return [
        incidental('create', CLAIMS, each.claim),
        incidental('delete', CLAIMS, each.claim),
      ];
    const claim = preparedClaim(context.set, action.storage, each);
    return [
      {
        request: creationOf(CLAIMS, claim),
        hasDefaults: true,
        growth: claimGrowth(context, claim),
      },
      {
        request: deletionOf(CLAIMS, each.claim),
        isLater: true,
        isRollback: true,
      },
    ];
  });

/** The steps that change PVCs, PersistentVolumes and VolumeSnapshots. */
export const VOLUME_STEPS = {
  'delete-claim': {
    change: 'observed',
    rbac: ['delete persistentvolumeclaims'],
    effects: ({ claim }) => [{ type: 'deletes-claim', claim }],
    writes: ({ claim }) => [
      {
        request: deletionOf(CLAIMS, claim),
        inSource: `remove PVC ${claim}, unless the next deployment should recreate it empty.`,
      },
    ],
  },
  'give-up-hosts': {
    change: 'confirmed',
    disturbs: ['VolumeTerminating'],
    rbac: ['delete persistentvolumeclaims', 'delete pods'],
    effects: ({ claims }) =>
      claims.map(({ claim }) => ({ type: 'deletes-claim', claim })),
    writes: ({ claims, heldPods }) => [
      ...claims.map(({ claim }) => ({ request: deletionOf(CLAIMS, claim) })),
      ...heldPods.map(({ pod }) => ({
        request: { ...deletionOf('pods', pod), gracePeriodSeconds: 0 },
      })),
    ],
  },
  'expand-claims': {
    change: 'confirmed',
    disturbs: ['VolumeResizing'],
    rbac: ['patch persistentvolumeclaims'],
    effects: none,
    writes: expandClaims,
  },
  'grow-claims': {
    change: 'confirmed',
    isTransfer: true,
    disturbs: [
      'VolumeResizing',
      'VolumeResizePending',
      'VolumeFilling',
      'VolumeFull',
    ],
    rbac: ['patch persistentvolumeclaims'],
    effects: none,
    // The PVCs do not exist yet. If a quota rejects their growth, the step is left to an operator.
    writes: ({ claims }) =>
      claims.map(({ claim }) => untriedPatch(CLAIMS, claim)),
  },
  'create-claims': {
    change: 'confirmed',
    rbac: [
      'get persistentvolumeclaims',
      'create persistentvolumeclaims',
      'delete persistentvolumeclaims',
    ],
    effects: none,
    writes: createClaims,
  },
  'reserve-volume': {
    change: 'confirmed',
    rbac: VOLUME_ACCESS,
    effects: ({ claim }) => [{ type: 'keeps-volume', claim }],
    writes: ({ volume }) => [
      { request: volumePatch(volume, { policy: 'Retain', isReserved: true }) },
    ],
  },
  'restore-reclaim': {
    change: 'confirmed',
    rbac: [...VOLUME_ACCESS, 'get persistentvolumeclaims'],
    effects: none,
    writes: ({ volume, policy }) => [
      {
        request: volumePatch(volume, { policy }),
        ifRejected: 'The data is rescued, but the reclaim policy stays Retain.',
      },
    ],
  },
  'reschedule-pod': {
    change: 'confirmed',
    rbac: ['get persistentvolumes', 'get pods', 'delete pods'],
    // A pod on the wrong node has never started.
    effects: none,
    writes: ({ pod }) => [incidental('delete', 'pods', pod)],
  },
  'take-snapshots': {
    change: 'confirmed',
    isTransfer: true,
    rbac: [...OWNER_CHECK, 'create volumesnapshots'],
    effects: none,
    writes: ({ manifests }) =>
      manifests.map(it => ({
        request: creationOf('volumesnapshots', it),
        hasDefaults: true,
        growth: { 'count/volumesnapshots.snapshot.storage.k8s.io': 1 },
      })),
  },
  'create-copy': {
    change: 'confirmed',
    rbac: [
      ...OWNER_CHECK,
      'create persistentvolumeclaims',
      'get pods',
      'create pods',
      'delete pods',
    ],
    effects: none,
    writes: ({ manifest }, { context }) => [
      { request: creationOf('pods', manifest), hasDefaults: true },
      // A quota admits the pod, and only then rejects its PVCs.
      ...ephemeralClaims(manifest).map((claim): PlannedWrite => ({
        request: creationOf(CLAIMS, claim),
        hasDefaults: true,
        growth: claimGrowth(context, claim),
      })),
      incidental('delete', 'pods', manifest.metadata.name),
    ],
  },
  'delete-copy': {
    change: 'confirmed',
    rbac: ['get pods', 'delete pods'],
    effects: none,
    writes: ({ pod }) => [incidental('delete', 'pods', pod)],
  },
  'delete-snapshots': {
    change: 'confirmed',
    rbac: [...OWNER_CHECK, 'delete volumesnapshots'],
    effects: none,
    writes: ({ snapshots }) =>
      snapshots.map(({ name }) => ({
        request: deletionOf('volumesnapshots', name),
      })),
  },
} satisfies Partial<StepDefinitions>;
