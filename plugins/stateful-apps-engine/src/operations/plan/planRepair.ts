import {
  AppInputs,
  GuardResult,
  isQuorumRepair,
  isRestore,
  RepairPlan,
  RepairRequest,
  RepairStep,
  RepairStrategy,
} from '../../common';
import { serverContainer } from '../../status/contextQueries';
import { restartsAfterExit } from '../../status/identityState';
import { Fact } from '../facts/OperationCase';
import { RepairFacts } from '../facts/RepairFacts';
import { agentTokenTasks } from '../judge/chartTasks';
import { judgeRecovery } from '../judge/judgePlan';
import { judgeSource } from '../judge/judgeSource';
import { planWithoutSteps } from '../judge/planWithoutSteps';
import { estimateDataLoss } from '../planners/quorum/dataLoss';
import { gatherRecovery } from '../planners/quorum/deadHosts';
import { checkGuards } from '../planners/quorum/guards/checkGuards';
import { heldDrainRisks } from '../planners/quorum/guards/drains';
import { describeMissingNodes } from '../planners/quorum/missingNodes';
import { correctExpect } from '../planners/quorum/steps/bootstrapExpect';
import {
  restartInPlaceSteps,
  saveAndRebuildSteps,
} from '../planners/quorum/steps/strategies';
import { PLANNERS } from './planners';
import { planOperation } from './planOperation';

function explainStrategy(
  { context, survivors }: RepairFacts,
  strategy: RepairStrategy,
): string {
  if (strategy === 'restart-in-place')
    return 'The data is on volumes that survive a container restart, so the surviving servers can be recovered in place.';
  const endsPod = context.slots.some(slot => {
    const server = serverContainer(context, slot);
    const isSurvivor = survivors.some(it => it.name === slot.name);
    return isSurvivor && server && !restartsAfterExit(server);
  });
  const cause = endsPod
    ? 'Kubernetes would not restart the container, so stopping Consul would delete the pod and its data.'
    : 'The data is in the container, so a restart would delete it.';
  return `${cause} The data is saved and verified first, then restored into a new cluster.`;
}

const UNTOUCHED: Record<RepairStrategy, string[]> = {
  'restart-in-place': [
    'the StatefulSet, its Services and its PVCs',
    'the surviving pods, and all other pods',
  ],
  'save-and-rebuild': ['the StatefulSet and its PVCs'],
};

function untouchedBy(steps: RepairStep[], strategy: RepairStrategy): string[] {
  const has = (...types: string[]) =>
    steps.some(it => types.includes(it.action?.type ?? ''));
  if (has('change-set', 'set-strategy', 'grow-claims'))
    return ['all other settings of the StatefulSet'];
  return has('give-up-hosts')
    ? ['the StatefulSet and its Services', 'all other pods and PVCs']
    : UNTOUCHED[strategy];
}

/** The precheck that passes last, if all that did not pass only need time. */
function lastToPass(guards: readonly GuardResult[]): GuardResult | undefined {
  const pending = guards.filter(({ outcome }) => outcome !== 'pass');
  if (!pending.every(({ passesAt }) => passesAt)) return undefined;
  return pending.sort((a, b) => a.passesAt!.localeCompare(b.passesAt!)).at(-1);
}

/** How the surviving servers are recovered. */
export function planStrategy(facts: RepairFacts): {
  strategy: RepairStrategy;
  steps: RepairStep[];
} {
  return facts.survivors.every(({ keepsData }) => keepsData)
    ? { strategy: 'restart-in-place', steps: restartInPlaceSteps(facts) }
    : { strategy: 'save-and-rebuild', steps: saveAndRebuildSteps(facts) };
}

/**
 * Plans the recovery of a Consul cluster from quorum loss. If a precheck does
 * not pass, the plan names it and has no steps.
 *
 * @returns `undefined` for an app that is not Consul.
 */
function planQuorumRecovery(inputs: AppInputs): RepairPlan | undefined {
  const recovery = gatherRecovery(inputs);
  if (!recovery) return undefined;
  const { facts, giveUp } = recovery;
  const { survivors } = facts;
  const plan: RepairPlan = {
    ...planWithoutSteps(inputs, checkGuards(facts)),
    survivors: survivors.map(
      ({ name, nodeId, lastTerm, lastIndex, isLogHidden }) => ({
        name,
        nodeId,
        lastTerm,
        lastIndex,
        ...(isLogHidden && { isLogHidden }),
      }),
    ),
  };
  const awaited = lastToPass(plan.guards);
  if (plan.refusedBy && !awaited) return plan;
  const { updateRevision } = inputs.statefulSet.status;
  const { strategy, steps } = planStrategy(facts);
  // The first step saves the surviving data.
  if (giveUp) steps.splice(1, 0, giveUp.step);
  const refusal = judgeRecovery(facts, steps);
  if (refusal) {
    const guards = [...plan.guards, refusal];
    return { refusedBy: refusal.guard, ...plan, guards };
  }
  const loss = estimateDataLoss(facts, steps);
  if (awaited?.passesAt) {
    const wait = {
      until: awaited.passesAt,
      sentence:
        awaited.guard === 'LostServersFenced'
          ? 'Waiting until the lost servers have stopped.'
          : awaited.sentence,
      strategy,
      loss,
      steps: steps.map(({ sentence, isPointOfNoReturn }) => ({
        sentence,
        ...(isPointOfNoReturn && { isPointOfNoReturn }),
      })),
    };
    return { ...plan, wait };
  }
  const followUp = facts.source
    ? judgeSource(facts.context, steps).followUp
    : [];
  // With a known source, `followUp` has the same task.
  const notes =
    strategy === 'save-and-rebuild' && followUp.length === 0
      ? correctExpect(facts.context).notes
      : [];
  followUp.push(...agentTokenTasks(inputs));
  const missingNodes = describeMissingNodes(facts.context);
  const risks = [...heldDrainRisks(facts), ...(giveUp ? [giveUp.risk] : [])];
  return {
    ...plan,
    strategy,
    why:
      explainStrategy(facts, strategy) +
      (missingNodes
        ? ` Writes resume before the other servers join, but the repair waits for them. ${missingNodes}`
        : ''),
    loss,
    steps,
    untouched: untouchedBy(steps, strategy),
    ...(risks.length > 0 && { risks }),
    ...(notes.length > 0 && { notes }),
    ...(followUp.length > 0 && { followUp }),
    leftOut: facts.lost.flatMap(({ nodeId }) => nodeId ?? []),
    ...(updateRevision && { revision: updateRevision }),
  };
}

/**
 * Plans a quorum repair or a maintenance operation: its prechecks and, if they
 * all pass, its steps.
 *
 * Pure; does not throw.
 *
 * @returns `undefined` if the request does not apply to this app, and for a
 * restore, which `planRestore` plans from its backup.
 */
export function planRepair(
  inputs: AppInputs,
  request: RepairRequest = { repair: 'quorum' },
): RepairPlan | undefined {
  if (isRestore(request)) return undefined;
  return isQuorumRepair(request)
    ? planQuorumRecovery(inputs)
    : planOperation(inputs, request);
}

/** The facts that the backend reads before it plans a request. */
export function factsNeededBy(request: RepairRequest): readonly Fact[] {
  if (isRestore(request)) return [];
  return isQuorumRepair(request)
    ? ['nodeLeases', 'hasSnapshotToken']
    : (PLANNERS[request.repair]?.needs ?? []);
}
