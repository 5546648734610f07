import {
  AppInputs,
  appUidOf,
  isForwardOnly,
  isQuorumRepair,
  operationOf,
  RepairAction,
  RepairPlan,
  RepairRequest,
  RepairRisk,
  RepairRun,
  stepOf,
  unacceptedRisks,
} from '../../common';
import { templateWithoutCount } from '../../status/consul/bootstrapExpect';
import { isGenerationObserved } from '../../status/identityState';
import { createOperationCase } from '../facts/OperationCase';
import { followsFromSteps, risksOf } from '../judge/risks/risks';
import { roundsOf } from '../judge/Round';
import { planRepair } from '../plan/planRepair';
import { checkGivenUp, pendingDeletion } from '../planners/quorum/givenUpHosts';
import { isPaced } from '../planners/shared/pacedRollout';
import { findChangedPin } from '../steps/pins';
import { isRecovery } from '../steps/progress';
import { pendingChange, pendingEffect } from './effects';
import { staleReports } from './members';
import { holdFor, PlanDrift } from './obstacles';
import { checkPacedStep } from './paced';

/** Whether there is still something that an action would change. */
function isLeftToDo(inputs: AppInputs, action: RepairAction): boolean {
  if (action.type === 'delete-pods') {
    return action.pods.some(({ podUid }) =>
      inputs.pods.some(
        ({ uid, deletionTimestamp }) =>
          uid === podUid &&
          (action.gracePeriodSeconds === 0 || !deletionTimestamp),
      ),
    );
  }
  return pendingChange(inputs, action) !== undefined;
}

/**
 * A required risk that arose after the approval. A new plan would also repeat
 * the finished steps, so the run's own remaining steps are judged instead.
 */
function findNewRisk(
  run: RepairRun,
  step: number,
  inputs: AppInputs,
  now: RepairPlan | undefined,
): RepairRisk | undefined {
  const { plan } = run;
  if (isRecovery(run)) return undefined;
  // A rescue that only retains volumes has none of the whole rescue's risks.
  if (plan.steps.every(it => it.action?.type === 'reserve-volume'))
    return undefined;
  const subject = createOperationCase(inputs);
  const rounds = roundsOf(
    subject.context,
    plan.steps.slice(step).map(it => it.action),
  );
  const others = now?.risks?.filter(it => !followsFromSteps(it)) ?? [];
  const accepted = plan.risks?.map(it => it.code) ?? [];
  // The revision of a StatefulSet that the run has recreated is the approved one.
  if (stepOf(run, 'recreate-set')?.startedAt) accepted.push('PendingRevision');
  return unacceptedRisks([...others, ...risksOf(subject, rounds)], accepted).at(
    0,
  );
}

/**
 * Reruns the prechecks of a started maintenance operation before its next
 * change, because another server may have failed since.
 */
function recheckGuards(
  run: RepairRun,
  step: number,
  inputs: AppInputs,
): PlanDrift {
  const { plan, request } = run;
  const { action } = plan.steps[step];
  if (!action || !isLeftToDo(inputs, action)) return {};
  // After the template is restored, only the broken pods that block the rollout
  // remain.
  const isBack =
    operationOf(request).isRollback && action.type === 'delete-pods';
  const remaining: RepairRequest = isBack
    ? { repair: 'free-rollout' }
    : request;
  const now = planRepair(inputs, remaining);
  const refusal =
    now?.guards.find(({ outcome }) => outcome !== 'pass') ??
    findNewRisk(run, step, inputs, now);
  return refusal ? holdFor(refusal, run, step, inputs) : {};
}

/** A recovery's own change of the StatefulSet must be complete before it is judged, or a pod deleted for it. */
function pendingTemplate(
  run: RepairRun,
  step: number,
  inputs: AppInputs,
): string | undefined {
  if (!stepOf(run, 'set-strategy', 'change-set')?.startedAt) return undefined;
  const { statefulSet: set } = inputs;
  return isGenerationObserved(set) &&
    templateWithoutCount(inputs, set.status.updateRevision) !== undefined
    ? pendingEffect(run, step, inputs)
    : 'The controller is still processing the change.';
}

/** Two plans with the same result keep and exclude the same servers. */
function choiceOf({ strategy, survivors, leftOut }: RepairPlan): string {
  return JSON.stringify([strategy, survivors, [...(leftOut ?? [])].sort()]);
}

/**
 * A maintenance operation changes the state that its plan was based on. Once it
 * has started, only its remaining targets must be unchanged, and the prechecks
 * must pass for the remaining work.
 */
function checkRemainingSteps(
  run: RepairRun,
  step: number,
  inputs: AppInputs,
): PlanDrift {
  const { plan, steps } = run;
  const { formsCluster, isRollback } = operationOf(run.request);
  if (formsCluster) {
    // Once a pod is replaced, the others must follow, or they would disagree on `bootstrap-expect`.
    if (isForwardOnly(run)) return {};
    const wait = pendingTemplate(run, step, inputs);
    return wait ? { wait } : recheckGuards(run, step, inputs);
  }
  if (isPaced(run)) return checkPacedStep(run, step, inputs);
  const left = plan.steps
    .filter((_, index) => !steps[index].startedAt)
    .map(({ action }) => action);
  // With `Parallel`, a rollback replaces the broken pods before the plan does.
  const moved =
    isForwardOnly(run) || isRollback ? undefined : findChangedPin(inputs, left);
  if (moved) return { stop: moved };
  return recheckGuards(run, step, inputs);
}

/**
 * Checks that a plan still applies: the StatefulSet and its revision, every
 * targeted pod and process, the prechecks including fencing, and the chosen
 * strategy and survivors.
 */
export function checkPlanDrift(
  run: RepairRun,
  step: number,
  inputs: AppInputs,
): PlanDrift {
  const { plan, steps, setUid, request } = run;
  const hasBegun = steps.some(({ startedAt }) => startedAt);
  if (!hasBegun && Date.parse(inputs.now) > Date.parse(plan.expiresAt)) {
    return { stop: 'The plan has expired. Create a new plan.' };
  }
  const { status } = inputs.statefulSet;
  if (appUidOf(inputs.statefulSet) !== setUid) {
    return { stop: 'The StatefulSet was deleted and recreated.' };
  }
  const stale = staleReports(inputs);
  if (stale) return { wait: stale };
  if (hasBegun && !isQuorumRepair(request)) {
    return checkRemainingSteps(run, step, inputs);
  }
  const wait =
    pendingTemplate(run, step, inputs) ?? pendingDeletion(run, inputs);
  if (wait) return { wait };
  const isCorrected =
    stepOf(run, 'change-set')?.startedAt &&
    templateWithoutCount(inputs, plan.revision) ===
      templateWithoutCount(inputs, status.updateRevision);
  if (
    plan.revision &&
    plan.revision !== status.updateRevision &&
    !isCorrected
  ) {
    return { stop: 'The pod template of the StatefulSet was changed.' };
  }
  const moved = findChangedPin(
    inputs,
    plan.steps.map(({ action }) => action),
  );
  if (moved) return { stop: moved };
  const now = planRepair(inputs, request);
  const refusal = now?.guards.find(({ guard }) => guard === now.refusedBy);
  if (refusal?.outcome === 'unknown') return { wait: refusal.sentence };
  if (refusal) return { stop: refusal.sentence };
  const risk = findNewRisk(run, step, inputs, now);
  if (risk) return { wait: risk.sentence, isObstacle: true };
  if (!now || choiceOf(now) !== choiceOf(plan)) {
    return {
      stop: 'The state of the app has changed, and requires a new plan.',
    };
  }
  return checkGivenUp(run, now);
}
