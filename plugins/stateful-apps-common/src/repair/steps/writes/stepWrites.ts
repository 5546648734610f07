import { ANNOTATION_ACCEPTED_LOSS, LABEL_HELD } from '../../../annotations';
import { AssessContext } from '../../../assess/context';
import { parseQuantity } from '../../../kubernetes/parseQuantity';
import { DryRunRequest, RepairAction, RepairStep } from '../../../model';
import { preparedClaim, recreatedManifest } from '../objects/manifests';
import { podOfAction } from '../objects/scratchPods';
import {
  changeInSource,
  partitionInSource,
  settingsInSource,
  storageInSource,
} from './inSource';
import { creationOf, DeclaredWrite, PlannedWrite } from './PlannedWrite';
import { claimGrowth, storageGrowth } from './quotas';
import {
  mergePatchOf,
  pausePatch,
  RawSet,
  RawTemplate,
  replicaPod,
} from './setChanges';
import {
  reserveWrites,
  settleWrites,
  stageWrites,
  swapWrites,
  volumePatch,
} from './swapWrites';

interface StepCase {
  context: AssessContext;
  /** The StatefulSet now and after the step. Without them, the writes lack the bodies and creations that are built from them. */
  manifests?: { set: RawSet; after: RawSet; survivor?: RawTemplate };
}

/** A write that the repair credential cannot dry-run. */
type UntriedWrite = DeclaredWrite & { isUntried: true };

type WritesOf<T extends RepairAction['type']> = (
  action: RepairAction & { type: T },
  subject: StepCase,
) => Array<PlannedWrite | UntriedWrite>;

const CLAIMS = 'persistentvolumeclaims';

/** Stands for the ID of a run, which exists only after the approval. */
export const DRY_RUN_ID = 'dry-run';

const none = (): PlannedWrite[] => [];

function write(
  verb: DryRunRequest['verb'],
  resource: DryRunRequest['resource'],
  name: string,
  body?: object,
): PlannedWrite {
  return { request: { verb, resource, name, body } };
}

function untriedPatch(
  resource: DeclaredWrite['request']['resource'],
  name: string,
  inSource?: string,
): UntriedWrite {
  return {
    request: { verb: 'patch', resource, name },
    inSource,
    isUntried: true,
  };
}

function patchSet(
  { context, manifests }: StepCase,
  body?: object,
): PlannedWrite {
  const { set, after } = manifests ?? {};
  const patch = write('patch', 'statefulsets', context.set.name, body);
  // Other PVC templates mean another StatefulSet, which may meet a rule that this one breaks.
  return after?.spec.volumeClaimTemplates === set?.spec.volumeClaimTemplates
    ? patch
    : { ...patch, isLater: true };
}

const temporaryPod: WritesOf<'prove-copy' | 'prove-image' | 'check-image'> = (
  action,
  { context, manifests },
) => {
  if (!manifests) return [];
  const { set, survivor } = manifests;
  const like = (survivor ?? set.spec.template).spec;
  const pod = podOfAction(context.inputs, action, { id: DRY_RUN_ID, like });
  return [
    {
      request: creationOf('pods', pod),
      hasDefaults: true,
      ...(action.type === 'check-image' &&
        !action.withConfig && {
          ifRejected: 'The operation continues without testing the image.',
        }),
    },
  ];
};

const deletePods: WritesOf<'delete-pods'> = (action, { context }) =>
  action.pods
    .filter(({ podUid }) => context.inputs.pods.some(it => it.uid === podUid))
    .map(({ pod: name }) => {
      const { gracePeriodSeconds, evict } = action;
      const pod = { resource: 'pods', name, gracePeriodSeconds } as const;
      const request = { ...pod, verb: 'delete' } as const;
      return evict
        ? { request: { ...pod, verb: 'evict' }, fallback: request }
        : { request };
    });

const selectPods: WritesOf<'hold-clients' | 'release-clients'> = action =>
  action.services.map(name => {
    const value = action.type === 'hold-clients' ? 'true' : null;
    const spec = { selector: { [LABEL_HELD]: value } };
    return {
      ...write('patch', 'services', name, { spec }),
      ...(!value && { toleratedBy: 'all' }),
    };
  });

const expandClaims: WritesOf<'expand-claims'> = (
  { claims, size },
  { context },
) =>
  claims.map(({ claim }) => {
    const { storageClassName, requestedBytes = 0 } =
      context.claims.get(claim) ?? {};
    const bytes = Math.max((parseQuantity(size) ?? 0) - requestedBytes, 0);
    const spec = { resources: { requests: { storage: size } } };
    return {
      ...write('patch', CLAIMS, claim, { spec }),
      growth: storageGrowth(storageClassName, bytes, 0),
      precaution: `Change the size to ${size} in that source instead, which expands the volume too.`,
      ...(parseQuantity(size) === requestedBytes && { toleratedBy: 'all' }),
    };
  });

const createClaims: WritesOf<'create-claims'> = (action, { context }) =>
  action.claims.flatMap((each): PlannedWrite[] => {
    // An earlier attempt's PVC is used again.
    if (context.inputs.storage?.claims.some(it => it.name === each.claim))
      return [];
    const claim = preparedClaim(context.set, action.storage, each);
    return [
      {
        request: creationOf(CLAIMS, claim),
        hasDefaults: true,
        growth: claimGrowth(context, claim),
      },
      { ...write('delete', CLAIMS, each.claim), isLater: true },
    ];
  });

/** The garbage collector patches each pod to orphan it. The repair role cannot, so a creation stands in. */
const recreateSet: WritesOf<'recreate-set'> = (
  action,
  { context, manifests },
) => {
  const { startOrdinal, status, name } = context.set;
  const deletion = {
    ...write('delete', 'statefulsets', name),
    inSource: storageInSource(action.storage),
  };
  if (!manifests) return [deletion];
  const { set } = manifests;
  const { template } = set.spec;
  const orphan = replicaPod(set, template, startOrdinal, status.updateRevision);
  delete orphan.metadata.ownerReferences;
  const create = (manifest: object) => ({
    request: creationOf('statefulsets', manifest),
    replaces: 1,
  });
  return [
    deletion,
    create(recreatedManifest(set, DRY_RUN_ID, action.storage)),
    {
      ...create(recreatedManifest(set, DRY_RUN_ID)),
      ifRejected:
        'The operation needs that unchanged StatefulSet only if the changed one is rejected too.',
    },
    {
      request: creationOf('pods', orphan),
      isByController: true,
      replaces: 1,
      standsInFor:
        'That pod had no owner, like the running pods while the StatefulSet is recreated. If the rule covers updates too, the StatefulSet stays Terminating and replaces no lost pod. Have the rule lifted for this operation.',
    },
  ];
};

/**
 * The writes of each action and of its rollback. Those of the StatefulSet
 * controller follow from the action's effects. Exhaustive, so that a new action
 * does not compile until its writes are stated.
 */
const WRITES: { [T in RepairAction['type']]: WritesOf<T> } = {
  'prove-copy': temporaryPod,
  'prove-image': temporaryPod,
  'check-image': temporaryPod,
  'remove-rescue': ({ rescuePod }) => [
    { ...write('delete', 'pods', rescuePod), isLater: true },
  ],
  'hold-clients': selectPods,
  'release-clients': selectPods,
  'delete-pods': deletePods,
  'delete-claim': ({ claim }) => [
    {
      ...write('delete', CLAIMS, claim),
      inSource: `remove PVC ${claim}, unless the next deployment should recreate it empty.`,
    },
  ],
  'change-set': ({ change }, subject) => [
    {
      ...patchSet(
        subject,
        subject.manifests && {
          spec: mergePatchOf(
            subject.manifests.set.spec,
            subject.manifests.after.spec,
          ),
        },
      ),
      ...changeInSource(change, subject.context),
    },
  ],
  'set-strategy': ({ strategy: updateStrategy, saved }, subject) => [
    saved
      ? patchSet(subject, pausePatch(saved))
      : {
          ...patchSet(subject, { spec: { updateStrategy } }),
          toleratedBy: 'all',
          inSource: partitionInSource(updateStrategy, subject.context),
        },
  ],
  'accept-loss': (_, subject) => {
    const annotations = {
      [ANNOTATION_ACCEPTED_LOSS]: subject.context.inputs.now,
    };
    return [
      {
        ...patchSet(subject, { metadata: { annotations } }),
        toleratedBy: 'all',
        ifRejected: 'The data is restored, but a data loss status stays.',
      },
    ];
  },
  'expand-claims': expandClaims,
  // The PVCs do not exist yet. If a quota rejects their growth, the step is left to an operator.
  'grow-claims': ({ claims }) =>
    claims.map(({ claim }) => untriedPatch(CLAIMS, claim)),
  'create-claims': createClaims,
  'recreate-set': recreateSet,
  'reserve-volume': ({ volume }) => [volumePatch(volume, 'Retain', true)],
  'restore-reclaim': ({ volume, policy }) => [
    {
      ...volumePatch(volume, policy),
      ifRejected: 'The data is rescued, but the reclaim policy stays Retain.',
    },
  ],
  'take-snapshots': ({ manifests }) =>
    manifests.map(it => ({
      request: creationOf('volumesnapshots', it),
      hasDefaults: true,
      growth: { 'count/volumesnapshots.snapshot.storage.k8s.io': 1 },
    })),
  'delete-snapshots': ({ snapshots }) =>
    snapshots.map(({ name }) => write('delete', 'volumesnapshots', name)),
  'stage-volumes': ({ swaps }, { context }) => stageWrites(context, swaps),
  'reserve-volumes': ({ swaps }, { context }) => reserveWrites(context, swaps),
  'swap-volumes': ({ swaps }, { context }) => swapWrites(context, swaps),
  'settle-volumes': ({ swaps }, { context }) => settleWrites(context, swaps),
  // These write with the create credential, which the repair credential cannot stand in for.
  'apply-settings': ({ settings }, { context: { set, inputs } }) => [
    untriedPatch('statefulsets', set.name, settingsInSource(settings)),
    ...(inputs.change?.update?.changes ?? [])
      .filter(({ object }) => object.kind === 'ConfigMap')
      .map(({ object }) => untriedPatch('configmaps', object.name)),
  ],
  'add-pages': (_, { context: { set } }) => [
    untriedPatch(
      'configmaps',
      `${set.name}-html`,
      `add the new pages of ConfigMap ${set.name}-html.`,
    ),
  ],
  'renew-certificate': (_, { context: { set } }) => [
    untriedPatch('secrets', `${set.name}-tls`),
  ],
  // These change only Consul, files in a container, or the backup store.
  'save-data': none,
  'save-snapshot': none,
  'recover-peers': none,
  'restore-snapshot': none,
  'mend-catalog': none,
  'reconnect-clients': none,
  'remove-peer': none,
  'force-leave': none,
  'transfer-leader': none,
  'check-restore': none,
  'safety-backup': none,
  'restore-backup': none,
  'restore-keys': none,
  'verify-restore': none,
  'release-locks': none,
  'reconcile-nodes': none,
  'take-backup': none,
  'reload-certificate': none,
  await: none,
  verify: none,
};

const writesOf: WritesOf<RepairAction['type']> = (action, subject) =>
  (WRITES[action.type] as WritesOf<RepairAction['type']>)(action, subject);

/** The writes of a step that can be dry-run. */
export function stepWrites(
  action: RepairAction,
  subject: StepCase,
): PlannedWrite[] {
  return writesOf(action, subject).flatMap(it => ('isUntried' in it ? [] : it));
}

/** The objects that these steps change or delete, from facts alone. */
export function declaredWrites(
  context: AssessContext,
  steps: readonly RepairStep[],
): DeclaredWrite[] {
  return steps.flatMap(({ action }) =>
    action ? writesOf(action, { context }) : [],
  );
}
