import { roleRank } from '../../../status/replication/roles';
import { ordinalsOf } from '../effects';
import { podOfAction } from '../objects/scratchPods';
import { creationOf, DRY_RUN_ID, incidental } from '../writes/PlannedWrite';
import { deletionOf } from '../writes/requests';
import { EXEC } from './permissions';
import { EffectsOf, none, StepDefinitions, WritesOf } from './StepDefinition';

const deletionEffects: EffectsOf<'delete-pods'> = (action, context) => {
  const ordinals = ordinalsOf(context, action.pods);
  const recreated = context.slots.flatMap(({ ordinal, role }) =>
    role === 'replica' && ordinals.includes(ordinal) ? [ordinal] : [],
  );
  return [
    { type: 'stops-pods', ordinals, isForced: action.gracePeriodSeconds === 0 },
    { type: 'starts-pods', ordinals: recreated },
  ];
};

const deletionWrites: WritesOf<'delete-pods'> = (action, { context }) =>
  action.pods.map(({ pod: name, podUid }) => {
    if (!context.inputs.pods.some(it => it.uid === podUid))
      return incidental('delete', 'pods', name);
    const { gracePeriodSeconds, evict } = action;
    const verb = evict ? 'evict' : 'delete';
    return { request: { verb, resource: 'pods', name, gracePeriodSeconds } };
  });

const waitEffects: EffectsOf<'await'> = ({ until, except }, context) => {
  const { set, slots } = context;
  // Without an operator, such an app's down pods stop together. Taking turns must
  // not refuse the plan: judged alone, each would seem blocked by the one before.
  if (
    except &&
    (set.updateStrategy === 'OnDelete' ||
      slots.some(it => roleRank(context, it) > 0))
  )
    return [];
  // The other conditions can be met while the stopped pods are still down.
  return until === 'voters' || until === 'ready' ? [{ type: 'recovers' }] : [];
};

const temporaryPod: WritesOf<'prove-copy' | 'prove-image' | 'check-image'> = (
  action,
  { context, manifests },
) => {
  if (!manifests) return [incidental('create', 'pods', action.rescuePod)];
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

/** The steps that delete or await the app's pods, or run a temporary pod. */
export const POD_STEPS = {
  'delete-pods': {
    change: 'observed',
    rbac: ({ evict }) => [evict ? 'create pods/eviction' : 'delete pods'],
    effects: deletionEffects,
    writes: deletionWrites,
  },
  await: {
    change: 'none',
    rbac: [],
    effects: waitEffects,
    writes: none,
  },
  'prove-copy': {
    change: 'confirmed',
    isTransfer: true,
    rollback: 'remove-rescue',
    rbac: [...EXEC, 'create pods', 'delete pods', 'get pods/proxy'],
    effects: none,
    writes: temporaryPod,
  },
  'prove-image': {
    change: 'none',
    isTransfer: true,
    rollback: 'remove-rescue',
    rbac: [...EXEC, 'get statefulsets', 'create pods', 'delete pods'],
    effects: none,
    writes: temporaryPod,
  },
  'check-image': {
    change: 'none',
    isTransfer: true,
    rollback: 'remove-rescue',
    rbac: ['get statefulsets', 'get pods', 'create pods', 'delete pods'],
    effects: none,
    writes: temporaryPod,
  },
  'remove-rescue': {
    change: 'none',
    rbac: ['delete pods'],
    effects: none,
    writes: ({ rescuePod }) => [
      { request: deletionOf('pods', rescuePod), isLater: true },
    ],
  },
} satisfies Partial<StepDefinitions>;
