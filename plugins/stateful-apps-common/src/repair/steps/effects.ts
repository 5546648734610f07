import { AssessContext } from '../../assess/context';
import { podsOfSwap, RepairAction } from '../../model';

/**
 * What an action does to an app's pods and data.
 *
 * - `stops-pods`: running pods terminate. With `isRolling`, the StatefulSet
 * controller stops them. With `isRestore`, they return on other volumes.
 * - `starts-pods`: new pods start, from `revision` if the action changes the
 * pod template. With `isInPlace`, only containers restart.
 * - `sets-template`: all later pods start from `revision`, but none stops for it.
 * - `scales`: the replica count changes.
 * - `deletes-claim`: a PVC is deleted with its data.
 * - `keeps-volume`: the PVC's volume will be bound again, so a later deletion
 * of the PVC loses nothing.
 * - `recovers`: the plan waits until the app is healthy again.
 */
export type Effect =
  | {
      type: 'stops-pods';
      ordinals: number[];
      isForced?: boolean;
      isRolling?: boolean;
      isRestore?: boolean;
    }
  | {
      type: 'starts-pods';
      ordinals: number[];
      revision?: string;
      isInPlace?: boolean;
    }
  | { type: 'scales'; replicas: number }
  | { type: 'deletes-claim' | 'keeps-volume'; claim: string }
  | { type: 'sets-template'; revision: string }
  | { type: 'recovers' };

/** Stands for a revision that the controller has yet to create. */
export const NEW_REVISION = '(new)';

type EffectsOf<T extends RepairAction['type']> = (
  action: RepairAction & { type: T },
  context: AssessContext,
) => Effect[];

const none = (): Effect[] => [];

function ordinalsOf(
  { slots }: AssessContext,
  pins: ReadonlyArray<{ pod: string }>,
) {
  return slots.flatMap(({ name, ordinal }) =>
    pins.some(({ pod }) => pod === name) ? [ordinal] : [],
  );
}

const deletePods: EffectsOf<'delete-pods'> = (action, context) => {
  const ordinals = ordinalsOf(context, action.pods);
  const recreated = context.slots.flatMap(({ ordinal, role }) =>
    role === 'replica' && ordinals.includes(ordinal) ? [ordinal] : [],
  );
  return [
    { type: 'stops-pods', ordinals, isForced: action.gracePeriodSeconds === 0 },
    { type: 'starts-pods', ordinals: recreated },
  ];
};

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

const changeSet: EffectsOf<'change-set'> = ({ change, isPaced }, context) => {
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

/** Exhaustive, so that a new action does not compile until its effects are stated. */
const EFFECTS: { [T in RepairAction['type']]: EffectsOf<T> } = {
  'delete-pods': deletePods,
  'change-set': changeSet,
  'delete-claim': ({ claim }) => [{ type: 'deletes-claim', claim }],
  'recover-peers': ({ servers }, context) => [
    {
      type: 'starts-pods',
      ordinals: ordinalsOf(context, servers),
      isInPlace: true,
    },
  ],
  'reserve-volume': ({ claim }) => [{ type: 'keeps-volume', claim }],
  // The other conditions can be met while the stopped pods are still down.
  await: ({ until }) =>
    until === 'voters' || until === 'ready' ? [{ type: 'recovers' }] : [],
  'apply-settings': ({ replacesPods }) =>
    replacesPods ? [{ type: 'sets-template', revision: NEW_REVISION }] : [],
  'reserve-volumes': ({ swaps }) =>
    swaps.map(({ claim }) => ({ type: 'keeps-volume', claim })),
  'swap-volumes': ({ swaps }, context) => {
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
  'take-snapshots': none,
  'delete-snapshots': none,
  'stage-volumes': none,
  'settle-volumes': none,
  'check-image': none,
  'prove-image': none,
  'add-pages': none,
  'renew-certificate': none,
  'reload-certificate': none,
  'expand-claims': none,
  'grow-claims': none,
  'take-backup': none,
  'create-claims': none,
  // The pods are orphaned, and `OnDelete` keeps the controller from replacing them.
  'recreate-set': none,
  'set-strategy': none,
  'restore-reclaim': none,
  'save-data': none,
  'save-snapshot': none,
  'prove-copy': none,
  'hold-clients': none,
  'release-clients': none,
  'restore-snapshot': none,
  'mend-catalog': none,
  'reconnect-clients': none,
  'remove-rescue': none,
  'remove-peer': none,
  'force-leave': none,
  'transfer-leader': none,
  'check-restore': none,
  'restore-keys': none,
  'verify-restore': none,
  'safety-backup': none,
  'restore-backup': none,
  'release-locks': none,
  'reconcile-nodes': none,
  'accept-loss': none,
  verify: none,
};

export function effectsOf(
  action: RepairAction,
  context: AssessContext,
): Effect[] {
  const effects = EFFECTS[action.type] as EffectsOf<RepairAction['type']>;
  return effects(action, context);
}
