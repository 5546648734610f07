import { isAdmissionOutage } from '../../kubernetes/admission';
import { asSentence } from '../../lib/json';
import { AppInputs, GuardResult, RepairPlan } from '../../model';
import { showPodsCommand } from '../commands';
import { planWithoutSteps } from '../planWithoutSteps';
import { judgeWrites } from './judgeWrites';
import { DryRuns, whyUnanswered } from './PlannedWrite';

/**
 * A terminating PVC loses its data with its pod, so a rescue that cannot finish
 * still retains the volumes.
 *
 * @returns `undefined` for another operation, or if there is nothing to retain.
 */
function retainOnly(
  plan: RepairPlan,
  inputs: AppInputs,
  { answers }: DryRuns,
  refusal: GuardResult,
): RepairPlan | undefined {
  const steps = plan.steps.filter(
    ({ action }) =>
      action?.type === 'reserve-volume' &&
      inputs.persistentVolumes.some(
        it => it.name === action.volume && it.reclaimPolicy !== 'Retain',
      ),
  );
  if (steps.length === 0) return undefined;
  const own = answers.filter(({ write: { request } }) =>
    ['persistentvolumes', 'leases'].includes(request.resource),
  );
  const { guard } = judgeWrites(inputs.ref, { answers: own }, false);
  if (guard?.outcome === 'fail') return undefined;
  return {
    ...planWithoutSteps(
      inputs,
      plan.guards.filter(it => it.guard === 'Applies'),
    ),
    revision: plan.revision,
    why: `The rescue cannot finish, so this plan only keeps the volume from being deleted. ${refusal.sentence}`,
    notes: [
      'The PVC stays Terminating. Do not delete its pod. Once the rule allows it, run the rescue again. The reclaim policy then stays Retain.',
    ],
    steps,
    untouched: ['the data', 'the StatefulSet', 'all pods'],
  };
}

/** Adds the precheck, risks and gaps that the dry runs of a plan's writes show. @internal */
export function withDryRuns(
  plan: RepairPlan,
  inputs: AppInputs,
  dryRuns: DryRuns,
): RepairPlan {
  const found = judgeWrites(inputs.ref, dryRuns, Boolean(plan.strategy));
  const guard = found.guard && {
    command: showPodsCommand(inputs.statefulSet),
    ...found.guard,
  };
  const guards = guard
    ? [...plan.guards.filter(it => it.guard !== guard.guard), guard]
    : plan.guards;
  if (guard?.outcome === 'fail') {
    const { survivors, revision, changes, backup } = plan;
    return (
      retainOnly(plan, inputs, dryRuns, guard) ?? {
        ...planWithoutSteps(inputs, guards),
        ...{ survivors, revision, changes, backup },
      }
    );
  }
  const risks = [...(plan.risks ?? []), ...found.risks];
  const notChecked = [...(plan.notChecked ?? []), ...found.notChecked];
  return {
    ...plan,
    guards,
    ...(risks.length > 0 && { risks }),
    ...(notChecked.length > 0 && { notChecked }),
  };
}

/** Why a run must not start its next step, after it has dry-run its writes again. @internal */
export function whyNotAdmitted(
  plan: RepairPlan,
  step: number,
  { ref }: AppInputs,
  dryRuns: DryRuns,
): string | undefined {
  const { guard, risks } = judgeWrites(ref, dryRuns, Boolean(plan.strategy));
  if (guard?.outcome === 'fail') return guard.sentence;
  // Without a StatefulSet no lost pod is replaced, so its deletion waits for an answer.
  const silence =
    plan.steps[step].action?.type === 'recreate-set' && whyUnanswered(dryRuns);
  // A webhook that is down would stop a maintenance operation halfway, and leave a rebuild without pods.
  const outage = dryRuns.answers
    .filter(({ write }) =>
      plan.strategy
        ? plan.strategy === 'save-and-rebuild' && write.isByController
        : !write.ifRejected,
    )
    .map(it => it.result.error?.message ?? '')
    .find(isAdmissionOutage);
  const doubt = silence || outage;
  if (doubt)
    return `The API server cannot check the next writes: ${asSentence(doubt)}`;
  return risks.find(
    ({ code, isRequired }) =>
      isRequired && !plan.risks?.some(it => it.code === code),
  )?.sentence;
}
