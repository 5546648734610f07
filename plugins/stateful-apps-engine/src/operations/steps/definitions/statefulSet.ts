import { replicaPod, scheduleAnnotation } from '../../../common';
import { AssessContext } from '../../../status/context';
import { Effect, NEW_REVISION } from '../effects';
import { recreatedManifest } from '../objects/manifests';
import { recordManagers } from '../writes/fieldManagers';
import {
  changeInSource,
  partitionInSource,
  settingsInSource,
  storageInSource,
} from '../writes/inSource';
import {
  creationOf,
  DRY_RUN_ID,
  incidental,
  PlannedWrite,
  untriedPatch,
} from '../writes/PlannedWrite';
import {
  deletionOf,
  PatchRequest,
  pauseRolloutsPatch,
  schedulePatch,
  specPatch,
  strategyPatch,
} from '../writes/requests';
import { hasLeftPartition } from '../writes/setChanges';
import {
  EffectsOf,
  none,
  StepCase,
  StepDefinitions,
  WritesOf,
} from './StepDefinition';

function scale({ set, slots }: AssessContext, replicas: number): Effect[] {
  const end = set.startOrdinal + replicas;
  const added = Math.max(replicas - set.replicas, 0);
  return [
    { type: 'scales', replicas },
    {
      type: 'stops-pods',
      ordinals: slots.flatMap(it => (it.ordinal >= end ? [it.ordinal] : [])),
    },
    {
      type: 'starts-pods',
      ordinals: Array.from({ length: added }, (_, i) => end - added + i),
    },
  ];
}

const changeEffects: EffectsOf<'change-set'> = (
  { change, isPaced, isReturn },
  context,
) => {
  // The step that scaled down declares that these pods start again.
  if (isReturn) return [];
  if ('replicas' in change) return scale(context, change.replicas);
  // The pods start as before, so the checks of the present template apply.
  if ('bootstrapExpect' in change) return [];
  const revision = 'revision' in change ? change.revision : undefined;
  if (isPaced)
    return [{ type: 'sets-template', revision: revision ?? NEW_REVISION }];
  const ordinals = context.slots.flatMap(({ role, pod, ordinal }) =>
    role === 'replica' && pod && (!revision || pod.revision !== revision)
      ? [ordinal]
      : [],
  );
  return [
    { type: 'stops-pods', ordinals, isRolling: true },
    { type: 'starts-pods', ordinals, revision },
  ];
};

function patchSet(
  { manifests }: StepCase,
  request: PatchRequest,
): PlannedWrite {
  const { set, after } = manifests ?? {};
  // Other PVC templates mean another StatefulSet, which may meet a rule that this one breaks.
  return after?.spec.volumeClaimTemplates === set?.spec.volumeClaimTemplates
    ? { request }
    : { request, isLater: true };
}

const changeWrites: WritesOf<'change-set'> = (
  { change, isReturn },
  subject,
) => {
  const { context, manifests } = subject;
  const { name } = context.set;
  const write = manifests
    ? patchSet(
        subject,
        specPatch(name, manifests.set.spec, manifests.after.spec),
      )
    : untriedPatch('statefulsets', name);
  return [{ ...write, ...(!isReturn && changeInSource(change, context)) }];
};

const strategyWrites: WritesOf<'set-strategy'> = (
  { strategy, saved },
  subject,
) => {
  const { context, manifests } = subject;
  const { name, updateStrategy } = context.set;
  const managers = recordManagers(
    manifests?.set.metadata ?? {},
    'updateStrategy',
    updateStrategy === 'OnDelete',
  );
  if (saved)
    return [
      {
        ...patchSet(subject, pauseRolloutsPatch(name, saved, managers)),
        // This plugin holds the strategy already, and the plan only returns it.
        ...(hasLeftPartition(context.set) && { toleratedBy: 'all' }),
      },
    ];
  return [
    {
      ...patchSet(subject, strategyPatch(name, strategy, managers)),
      toleratedBy: 'all',
      inSource: partitionInSource(strategy, context),
    },
  ];
};

/** The garbage collector patches each pod to orphan it. The repair role cannot, so a creation stands in. */
const recreateSet: WritesOf<'recreate-set'> = (
  action,
  { context, manifests },
) => {
  const { startOrdinal, status, name } = context.set;
  const deletion = {
    request: deletionOf('statefulsets', name),
    inSource: storageInSource(action.storage),
  };
  if (!manifests)
    return [
      deletion,
      incidental('create', 'statefulsets', name),
      // Restores the field managers.
      incidental('patch', 'statefulsets', name),
    ];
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

/** The steps that change the StatefulSet and its settings. */
export const STATEFUL_SET_STEPS = {
  'change-set': {
    change: 'observed',
    rbac: ['get statefulsets', 'patch statefulsets', 'get controllerrevisions'],
    effects: changeEffects,
    writes: changeWrites,
  },
  'set-strategy': {
    change: 'confirmed',
    disturbs: [],
    rbac: ['get statefulsets', 'patch statefulsets'],
    effects: none,
    writes: strategyWrites,
  },
  'set-schedule': {
    change: 'confirmed',
    rbac: ['patch statefulsets'],
    effects: none,
    writes: (action, { context: { set } }) => [
      {
        request: schedulePatch(set.name, action),
        toleratedBy: 'all',
        inSource: `set the StatefulSet's annotation ${scheduleAnnotation(action.scheduleOf)} to "${action.schedule}". Otherwise a later deployment can revert it.`,
      },
    ],
  },
  'recreate-set': {
    change: 'observed',
    disturbs: ['Deleting', 'QuorumUnknown'],
    rbac: [
      'get statefulsets',
      'create statefulsets',
      'patch statefulsets',
      'delete statefulsets',
    ],
    // The pods are orphaned, and `OnDelete` keeps the controller from replacing them.
    effects: none,
    writes: recreateSet,
  },
  // These three write with the create credential, which the repair credential cannot stand in for.
  'apply-settings': {
    change: 'observed',
    rbac: [],
    effects: ({ replacesPods }) =>
      replacesPods ? [{ type: 'sets-template', revision: NEW_REVISION }] : [],
    writes: ({ settings }, { context: { set } }) => [
      untriedPatch('statefulsets', set.name, settingsInSource(settings)),
      ...('html' in settings
        ? [untriedPatch('configmaps', `${set.name}-html`)]
        : []),
    ],
  },
  'add-pages': {
    change: 'confirmed',
    rbac: [],
    effects: none,
    writes: (_, { context: { set } }) => [
      untriedPatch(
        'configmaps',
        `${set.name}-html`,
        `add the new pages of ConfigMap ${set.name}-html.`,
      ),
    ],
  },
  'renew-certificate': {
    change: 'confirmed',
    rbac: [],
    effects: none,
    writes: (_, { context: { set } }) => [
      untriedPatch('secrets', `${set.name}-tls`),
    ],
  },
} satisfies Partial<StepDefinitions>;
