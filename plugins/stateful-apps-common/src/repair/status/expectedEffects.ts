import { Assessment } from '../../assess/assessApp';
import { IdentityVerdict } from '../../assess/checks/identity/IdentityCheck';
import { AssessContext } from '../../assess/context';
import { isReady } from '../../assess/identityState';
import { EXPECTED_DURATIONS } from '../../assess/thresholds';
import {
  FailureMode,
  RepairAction,
  RepairRun,
  RepairStepRun,
} from '../../model';
import { effectsOf } from '../judge/effects';
import { stepOf } from './activity';

/** How much later than the runner another backend replica can see the result of a step. */
export const SETTLE_MS = 15_000;

/** What the started steps of a run explain at the moment. */
export interface ExpectedEffects {
  /** Reasons of the app. */
  reasons: Set<FailureMode>;
  /** The replicas that are stopping or starting. */
  replaced: Set<number>;
  /** The replicas whose PVC is being replaced. */
  swapped: Set<number>;
  /** Set if any member may lose sight of the leader. */
  isLeaderMoving: boolean;
}

/** The reasons that a replica passes through between two pods. */
const RETURNING: readonly FailureMode[] = [
  'Changing',
  'StillLoading',
  'Forming',
  'LeaveCutShort',
  'Healing',
  'Scaling',
  'RollingUpdate',
];
const LEADERLESS: readonly FailureMode[] = [
  'QuorumLost',
  'QuorumAway',
  'NoLeader',
  'WritesFailing',
  'QuorumUnknown',
];
/** What a working replica reports about the rest of its cluster. */
const SYMPTOMS: ReadonlySet<string> = new Set([
  'Electing',
  'LeaderJustElected',
  'LeaderNotSeen',
  'NoQuorum',
  'CannotJoin',
  'WithoutLeader',
]);

/** Actions that disturb an app without stopping a pod, and the reasons that they cause or resolve. */
const OTHER_EFFECTS: Partial<Record<RepairAction['type'], FailureMode[]>> = {
  'recreate-set': ['Deleting', 'QuorumUnknown'],
  'expand-claims': ['VolumeResizing'],
  'remove-peer': ['GhostPeer'],
  'set-strategy': [],
  'restore-backup': [],
  'restore-keys': [],
};

/** Whether a run changes pods, data or membership. A snapshot, for example, does not. */
export function isDisturbing(
  { plan }: RepairRun,
  context: AssessContext,
): boolean {
  return plan.steps.some(
    ({ action }) =>
      action &&
      (action.type in OTHER_EFFECTS ||
        effectsOf(action, context).some(it => 'ordinals' in it)),
  );
}

/** Whether a step had not ended at a time, or only just. */
function wasOpen(
  step: RepairStepRun | undefined,
  at: string,
  slackMs = SETTLE_MS,
): boolean {
  return (
    step !== undefined &&
    (!step.endedAt || Date.parse(at) <= Date.parse(step.endedAt) + slackMs)
  );
}

/** The outage that a quorum repair or a restore resolves. A new outage after the step that ends it is not included. */
function outageReasons(
  run: RepairRun,
  { inputs, view }: Assessment,
): FailureMode[] {
  const { now } = inputs;
  const { since = now } = view.verdict;
  const isRebuilding =
    stepOf(run, 'restore-snapshot') && stepOf(run, 'delete-pods')?.startedAt;
  const restore = stepOf(run, 'restore-snapshot', 'restore-backup');
  const isEmpty = isRebuilding || (restore && run.request.repair === 'restore');
  if (run.request.repair !== 'quorum' && !isEmpty) return [];
  const election = stepOf(run, 'await');
  const reasons: FailureMode[] = [];
  if (wasOpen(election, since, 0) && wasOpen(election, now)) {
    if (run.request.repair === 'quorum') reasons.push(...LEADERLESS);
    if (isEmpty) reasons.push('AllLost');
  }
  // The loss is cleared only when the restored data has been observed.
  if (isEmpty && wasOpen(election, since)) {
    reasons.push('RecreatedEmpty');
    if (!isRebuilding) reasons.push('OutdatedDataLead');
  }
  return reasons;
}

/** At a time, the started actions from which the app has not recovered yet. */
function openActions(
  { plan, steps }: RepairRun,
  context: AssessContext,
  atMs: number,
): RepairAction[] {
  let open: RepairAction[] = [];
  for (const [index, { action }] of plan.steps.entries()) {
    if (!action || !steps[index].startedAt) continue;
    const recovers = effectsOf(action, context).some(
      it => it.type === 'recovers',
    );
    open =
      recovers &&
      steps[index].outcome === 'done' &&
      Date.parse(steps[index].endedAt!) <= atMs
        ? []
        : [...open, action];
  }
  return open;
}

/** Derives what to expect from the effects that the steps declare. */
export function expectedEffects(
  run: RepairRun,
  assessment: Assessment,
  context: AssessContext,
): ExpectedEffects {
  const { view, inputs } = assessment;
  const reasons = new Set<FailureMode>([
    ...RETURNING,
    ...outageReasons(run, assessment),
  ]);
  const replaced = new Set<number>();
  const swapped = new Set<number>();
  const open = openActions(run, context, Infinity);
  const recent = openActions(run, context, Date.parse(inputs.now) - SETTLE_MS);
  const settling = new Set<number>();
  const isRecovery =
    run.request.repair === 'quorum' || run.request.repair === 'restore';
  for (const action of recent) {
    for (const reason of OTHER_EFFECTS[action.type] ?? []) reasons.add(reason);
    for (const effect of effectsOf(action, context)) {
      for (const { ordinal, name, pod } of context.slots) {
        // Once the StatefulSet has changed, its effects no longer list the new pods.
        const isNew =
          action.type === 'change-set' &&
          !action.isPaced &&
          !(
            Date.parse(pod?.creationTimestamp ?? '') <
            Date.parse(run.approvedAt) - 1_000
          );
        if (
          isNew ||
          ('ordinals' in effect && effect.ordinals.includes(ordinal))
        ) {
          if (open.includes(action)) replaced.add(ordinal);
          // A pod that the runner saw recover may not have been probed here yet.
          else if (pod && isReady(pod) && !pod.deletionTimestamp)
            settling.add(ordinal);
        }
        if (
          open.includes(action) &&
          'claim' in effect &&
          (effect.claim.endsWith(`-${name}`) ||
            pod?.volumes.some(it => it.claimName === effect.claim))
        )
          swapped.add(ordinal);
      }
    }
  }
  const { voters = view.set.replicas, needed = Math.floor(voters / 2) + 1 } =
    view.quorum ?? {};
  if (replaced.size > voters - needed && view.verdict.state === 'healing')
    reasons.add('QuorumAway');
  for (const ordinal of settling) replaced.add(ordinal);
  // The plan replaces the pods of a resize that requires it.
  if (stepOf(run, 'expand-claims')?.startedAt) reasons.add('VolumeResizing');
  if (reasons.has('VolumeResizing') && stepOf(run, 'delete-pods'))
    reasons.add('VolumeResizePending');
  // The controller cannot update a pod that predates its PVC template.
  if (
    run.request.repair === 'add-storage' &&
    assessment.replicas.every(it => it.mode !== 'RolloutStuck')
  )
    reasons.add('RolloutStuck');

  // The servers of a recovered cluster join on their own.
  if (isRecovery) {
    const recoveredAt = Date.parse(stepOf(run, 'await')?.endedAt ?? inputs.now);
    for (const { ordinal, pod } of context.slots) {
      const isLostAgain =
        !wasOpen(stepOf(run, 'await'), inputs.now, 0) &&
        (!pod ||
          pod.deletionTimestamp ||
          Date.parse(pod.creationTimestamp ?? '') > recoveredAt);
      if (isLostAgain) replaced.delete(ordinal);
      else replaced.add(ordinal);
    }
  }
  const isLeaderMoving =
    replaced.size > 0 ||
    open.some(
      it => it.type === 'transfer-leader' || it.type === 'recreate-set',
    );
  const lastedMs =
    Date.parse(inputs.now) - Date.parse(view.verdict.since ?? inputs.now);
  if (isLeaderMoving && lastedMs <= EXPECTED_DURATIONS.election)
    reasons.add('Electing').add('ViewsDisagree');
  return { reasons, replaced, swapped, isLeaderMoving };
}

/** Whether the run explains a replica's status. */
export function explainsReplica(
  { reasons, replaced, swapped, isLeaderMoving }: ExpectedEffects,
  ordinal: number,
  { reason, mode }: IdentityVerdict,
): boolean {
  // The replica serves, and only `minReadySeconds` has not passed.
  if (reason === 'NotAvailable') return true;
  if (SYMPTOMS.has(reason)) return isLeaderMoving;
  if (reason === 'ClaimTerminating' || reason === 'ClaimLost')
    return swapped.has(ordinal);
  if (!RETURNING.includes(mode)) return reasons.has(mode);
  // A recreated StatefulSet adopts its pods, and their servers are queried anew.
  const isAdopted =
    reasons.has('Deleting') &&
    (reason === 'PreviousOwner' || mode === 'StillLoading');
  return isAdopted || replaced.has(ordinal) || swapped.has(ordinal);
}
