import {
  AppInputs,
  appUidOf,
  isForwardOnly,
  operationOf,
  RepairMove,
  RepairRun,
  RepairStepRun,
  VolumeSwap,
} from '../../common';
import { WAITS } from '../../status/waits/WAITS';
import { createOperationCase } from '../facts/OperationCase';
import { judgePlan } from '../judge/judgePlan';
import { unreadGuard } from '../planners/shared/claimGuards';
import { findSwapBlocker } from '../planners/snapshots/swapBlockers';
import { hasTimedOut, timeTried } from '../steps/progress';
import { describeAbandonedRestore } from './abandonedRestore';
import { abortHalfway, isAborting } from './abort';
import { awaitNext } from './awaitNext';
import { requireOperator } from './instructions';
import {
  describeCancellation,
  failureOf,
  isCancelledInTime,
} from './interruptions';
import { timeNotCopied } from './waits';

/** The limit of a step, unless a driver is copying its data. */
const STEP_MS = 30 * 60_000;

/** How long an obstacle may last before the restore is rolled back. */
const OBSTACLE_MS = 60_000;

/** The plan's own changes would refuse a new plan, so its steps are judged again instead. */
function whyNotSwap(
  { plan, setUid }: RepairRun,
  { swaps, replicas }: { swaps: VolumeSwap[]; replicas?: number },
  inputs: AppInputs | undefined,
): string | undefined {
  if (!inputs) return 'The app is not visible.';
  const { statefulSet } = inputs;
  if (statefulSet.deletionTimestamp || appUidOf(statefulSet) !== setUid)
    return 'The StatefulSet was deleted.';
  if (statefulSet.status.updateRevision !== plan.revision)
    return 'The pod template was changed.';
  if (statefulSet.replicas !== (replicas ?? statefulSet.replicas))
    return 'The StatefulSet was scaled.';
  const subject = createOperationCase(inputs);
  const { guards, risks } = judgePlan(subject, plan.steps);
  const refusal =
    unreadGuard(subject, 'persistentvolumeclaims') ??
    findSwapBlocker(subject, swaps) ??
    guards.find(it => it.outcome !== 'pass') ??
    risks.find(({ code }) => !plan.risks?.some(it => it.code === code));
  return refusal?.sentence;
}

/** Why a started step cannot succeed. */
function whyHopeless(
  progress: RepairStepRun,
  inputs: AppInputs | undefined,
  workedMs: number,
  limitMs = STEP_MS,
): string | undefined {
  const failure = failureOf(progress);
  // The API server's messages have no full stop.
  if (failure) return failure.replace(/\.?$/, '.');
  return timeTried(progress, inputs, workedMs) > limitMs
    ? `The step timed out. ${progress.notes.at(-1)?.text ?? 'A step failed.'}`
    : undefined;
}

/** Before the swap, `settle-volumes` runs out of order and reverts the reservations. */
function stop(
  run: RepairRun,
  why: string,
  inputs: AppInputs | undefined,
  workedMs: number,
): RepairMove {
  const step = run.plan.steps.findIndex(
    it => it.action?.type === 'settle-volumes',
  );
  if (step < 0) return abortHalfway(run, why);
  const settling = run.steps[step];
  if (settling.outcome === 'done')
    return {
      move: 'end',
      state: 'stopped',
      why: `${why} ${settling.notes.at(-1)?.text}`,
    };
  const failure = whyHopeless(settling, inputs, workedMs);
  return failure
    ? {
        move: 'end',
        state: 'needs-person',
        why: `${why} The rollback failed: ${failure} Check the claimRef and reclaim policy of the PersistentVolumes that the steps name.`,
      }
    : { move: 'do', step, why };
}

/**
 * Ready pods count only on the restored volumes. The StatefulSet may be another by
 * then, because the way out of an `OrderedReady` deadlock recreates it.
 */
function awaitRestored(
  run: RepairRun,
  step: number,
  inputs: AppInputs,
  workedMs: number,
): RepairMove | undefined {
  const astray = run.steps
    .flatMap(it => it.notes)
    .flatMap(it => it.incoming ?? [])
    .find(
      ({ claim, volume }) =>
        !inputs.claims.some(
          it =>
            it.name === claim &&
            it.volumeName === volume &&
            !it.deletionTimestamp,
        ),
    );
  if (astray) {
    const why = `PVC ${astray.claim} is not seen on its restored volume ${astray.volume}.`;
    return hasTimedOut(run, step, inputs, OBSTACLE_MS, workedMs)
      ? {
          move: 'end',
          state: 'needs-person',
          why: `${why} If it was deleted, restore it again.`,
        }
      : { move: 'wait', step, why };
  }
  const next =
    appUidOf(inputs.statefulSet) !== run.setUid &&
    awaitNext(run, step, inputs, workedMs);
  return typeof next === 'object' ? next : undefined;
}

/**
 * The next move of a started snapshot operation. Its actions read the cluster
 * themselves, so a swap finishes even while the app is not visible.
 *
 * @returns `undefined` if the rules for all operations apply.
 */
export function snapshotMove(
  run: RepairRun,
  step: number,
  inputs: AppInputs | undefined,
  workedMs: number,
): RepairMove | undefined {
  const { action } = run.plan.steps[step];
  if (
    operationOf(run.request).transitions !== 'snapshot' ||
    !run.steps[0].startedAt
  )
    return undefined;
  if (action?.type === 'await') {
    return inputs && awaitRestored(run, step, inputs, workedMs);
  }
  // The replica keeps running while its new volume is filled, and a new attempt would start from zero.
  const isCopying =
    action?.type === 'stage-volumes' &&
    !(inputs && timeNotCopied(action.swaps, inputs) > STEP_MS);
  const limitMs = isCopying ? WAITS.restore.limitMs : STEP_MS;
  const failure = whyHopeless(run.steps[step], inputs, workedMs, limitMs);
  if (isForwardOnly(run)) {
    if (!failure) return { move: 'do', step };
    const abandoned = inputs ? '' : describeAbandonedRestore(run, false);
    return requireOperator(run, step, `${failure} ${abandoned}`.trim());
  }
  const why =
    (isAborting(run, step) && (run.why ?? 'The restore was stopped.')) ||
    (isCancelledInTime(run) && describeCancellation(run)) ||
    failure;
  if (why) return stop(run, why, inputs, workedMs);
  const obstacle =
    (action?.type === 'swap-volumes' && whyNotSwap(run, action, inputs)) ||
    inputs?.writeRefusal;
  if (!obstacle) return { move: 'do', step };
  return hasTimedOut(run, step, inputs, OBSTACLE_MS, workedMs)
    ? stop(run, obstacle, inputs, workedMs)
    : {
        move: 'wait',
        step,
        why: obstacle,
        ...(inputs?.writeRefusal && { isObstacle: true }),
      };
}
