import {
  AppInputs,
  asStatement,
  CodedPlan,
  GuardResult,
  inPresent,
  OPERATIONS,
  PlanFacts,
  RepairPlan,
  RepairRequest,
} from '../../common';
import { isLive, unknownReason } from '../../status/contextQueries';
import { showPodsCommand } from '../facts/commands';
import {
  createOperationCase,
  OperationCase,
  OperationResult,
  Planner,
} from '../facts/OperationCase';
import { tasksAfterSteps } from '../judge/chartTasks';
import {
  Judgement,
  judgePlan,
  judgeRecovery,
  SHARED_CHECKS,
} from '../judge/judgePlan';
import { judgeSource } from '../judge/judgeSource';
import { planWithoutSteps } from '../judge/planWithoutSteps';
import { checksFor } from '../planners/shared/pacedRollout';
import { PLANNERS } from './planners';

/**
 * A request for a maintenance operation on one server, one PVC or the
 * StatefulSet.
 */
export type OperationRequest = Exclude<
  RepairRequest,
  { repair: 'quorum' | 'restore' }
>;

function dispatch(
  subject: OperationCase<keyof PlanFacts>,
  request: OperationRequest,
): OperationResult {
  const { context } = subject;
  const unread = (['statefulsets', 'pods'] as const).find(
    resource => !isLive(context, resource),
  );
  if (unread) {
    return {
      guard: 'Applies',
      outcome: 'unknown',
      sentence: `The state of the app is unknown: ${unknownReason(context, unread)}.`,
      evidence: [],
    };
  }
  const planner = PLANNERS[request.repair] as Planner | undefined;
  if (!planner)
    throw new TypeError(`No such repair: ${JSON.stringify(request)}`);
  return planner.plan(subject, request);
}

/** Asks for a pause only once nothing else fails `NobodyElseActs`, so that no user pauses in vain. */
function withPause(
  guards: GuardResult[],
  refusal: GuardResult | undefined,
): GuardResult[] {
  if (!refusal) return guards;
  const own = guards.find(it => it.guard === refusal.guard);
  if (!own) return [...guards, refusal];
  return guards.map(it => (it === own && it.outcome === 'pass' ? refusal : it));
}

/** @returns `undefined` if the request does not apply to this kind of app. */
export function planOperation(
  inputs: AppInputs,
  request: OperationRequest,
  checks = SHARED_CHECKS,
): CodedPlan | undefined {
  const { status, replicas, startOrdinal } = inputs.statefulSet;
  const subject = createOperationCase(inputs);
  const isConsul = subject.view.kind === 'consul';
  if (OPERATIONS[request.repair]?.isConsulOnly && !isConsul) return undefined;
  const planWith = (guards: GuardResult[]): RepairPlan => ({
    ...planWithoutSteps(
      inputs,
      guards.map(guard => ({
        // The default for a precheck without a more specific command.
        command: showPodsCommand(inputs.statefulSet),
        ...guard,
      })),
    ),
    ...(status.updateRevision && { revision: status.updateRevision }),
    ...('settings' in request &&
      (inputs.change?.update
        ? { changes: inputs.change.update.changes }
        : { settings: inputs.change?.current })),
  });
  const found = dispatch(subject, request);
  if ('guard' in found) return { refusedBy: 'Applies', ...planWith([found]) };
  const isInapplicable = found.guards.some(
    ({ guard, outcome }) => guard === 'Applies' && outcome !== 'pass',
  );
  if (isInapplicable) return planWith(found.guards);
  const { guards, notChecked, risks, notes, loss, steps }: Judgement =
    found.isRecovery
      ? {
          guards: [judgeRecovery(subject, found.steps()) ?? []].flat(),
          notChecked: [],
          risks: [],
          notes: [],
          loss: found.loss,
          steps: found.steps(),
        }
      : judgePlan(
          { ...subject, allowsSeveralBudgets: found.allowsSeveralBudgets },
          found.steps(),
          found.loss,
          checksFor(subject, found.steps(), checks),
        );
  const { refusal, ...ofSource } = judgeSource(
    subject.context,
    steps,
    found.earlierInSource,
  );
  const followUp = [
    ...(found.followUp ?? []),
    ...ofSource.followUp,
    ...tasksAfterSteps(subject.context, steps),
  ];
  const plan = planWith([...withPause(found.guards, refusal), ...guards]);
  if (plan.refusedBy) return plan;
  risks.push(...(found.risks ?? []), ...ofSource.risks);
  notes.push(
    ...[found.notes ?? [], ofSource.notes ?? []].flat().map(asStatement),
  );
  return {
    ...plan,
    why: found.why,
    ...(found.snapshotName && { snapshotName: found.snapshotName }),
    ...(found.finishes && { finishes: found.finishes }),
    ...(steps.some(
      ({ action }) =>
        action?.type === 'change-set' &&
        'replicas' in action.change &&
        action.change.replicas > replicas,
    ) && { nextOrdinal: startOrdinal + replicas }),
    ...(loss && { loss }),
    ...(notChecked.length > 0 && { notChecked }),
    ...(risks.length > 0 && { risks }),
    ...(notes.length > 0 && { notes: notes.map(inPresent) }),
    ...(notes.some(it => it.code !== 'text') && { codes: { notes } }),
    ...(followUp.length > 0 && { followUp }),
    steps,
    untouched: found.untouched,
  };
}
