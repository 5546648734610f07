import {
  AppInputs,
  asSentence,
  GuardResult,
  isAdmissionOutage,
  RECOVER_BY_HAND,
  RepairPlan,
} from '../../../common';
import { showPodsCommand } from '../../facts/commands';
import { DryRuns, whyUnanswered } from '../../steps/writes/PlannedWrite';
import { planWithoutSteps } from '../planWithoutSteps';
import { judgeWrites, WriteJudgement } from './judgeWrites';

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
  const { guard } = judgeWrites(inputs.ref, { answers: own }, plan);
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

/**
 * A refused quorum repair keeps its commands if a policy may admit another
 * account. Otherwise they would fail too, or delete servers that do not return,
 * so only those that save the data remain.
 */
function manualRecovery(
  plan: RepairPlan,
  refusal: GuardResult,
  { mayAdmitOthers, notChecked }: WriteJudgement,
): RepairPlan {
  const wayOut = mayAdmitOthers
    ? `If the rule admits your own account, run the plan's commands in order, or follow ${RECOVER_BY_HAND}.`
    : `Save the data with the plan's commands, and delete no server unless its new pod is admitted. Then repair again, or follow ${RECOVER_BY_HAND}.`;
  const sentence = `${refusal.sentence} ${wayOut}`;
  const { loss, notes = [] } = plan;
  return {
    ...plan,
    refusedBy: refusal.guard,
    guards: plan.guards.map(it => (it === refusal ? { ...it, sentence } : it)),
    // The tab shows no `loss` for a refused plan.
    notes: loss && mayAdmitOthers ? [loss.sentence, ...notes] : undefined,
    notChecked,
    steps: plan.steps
      .filter(it => mayAdmitOthers || it.action?.type === 'save-data')
      .map(step => ({ ...step, action: undefined })),
  };
}

/** Adds the precheck, risks and gaps that the dry runs of a plan's writes show. */
export function withDryRuns(
  plan: RepairPlan,
  inputs: AppInputs,
  dryRuns: DryRuns,
): RepairPlan {
  const found = judgeWrites(inputs.ref, dryRuns, plan);
  const guard = found.guard && {
    command: showPodsCommand(inputs.statefulSet),
    ...found.guard,
  };
  // `CanStart` has passed without knowing of the dry runs.
  const guards = [
    ...plan.guards.filter(
      it =>
        it.guard !== guard?.guard &&
        !(found.warning && it.guard === 'CanStart'),
    ),
    ...(guard ? [guard] : []),
  ];
  if (guard?.outcome === 'fail') {
    if (plan.strategy) return manualRecovery({ ...plan, guards }, guard, found);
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
    ...(dryRuns.changes && { changes: dryRuns.changes }),
    ...(risks.length > 0 && { risks }),
    ...(notChecked.length > 0 && { notChecked }),
  };
}

/**
 * Why a run must not start its next step, after it has dry-run its writes again.
 *
 * @param isPaced - Whether the run has written the pod template, so that its limits are approved.
 */
export function whyNotAdmitted(
  plan: RepairPlan,
  step: number,
  { ref }: AppInputs,
  dryRuns: DryRuns,
  isPaced = false,
): string | undefined {
  const { guard, risks, warning } = judgeWrites(ref, dryRuns, plan);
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
  return risks.find(({ code, isRequired, rejections = [] }) => {
    if (isPaced && code === 'MemoryReduced') return false;
    const accepted = plan.risks?.find(it => it.code === code);
    // A plan of release 0.5.0 lists no rejections, and had this risk only for stand-ins.
    const covered = accepted?.rejections ?? (warning ? [] : rejections);
    return (
      isRequired && !(accepted && rejections.every(it => covered.includes(it)))
    );
  })?.sentence;
}
