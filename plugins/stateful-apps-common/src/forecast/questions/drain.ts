import { hasData, unknownReason } from '../../assess/contextQueries';
import { whyRoleIsProtected } from '../../assess/replication/roles';
import { permanentLimit } from '../../assess/workload';
import { matchesLabels } from '../../lib/labels';
import { DisruptionBudgetFacts, ForecastBlocker } from '../../model';
import { terminatePods } from '../simulation/endPods';
import { settle, Simulation } from '../simulation/Simulation';
import { startPods } from '../simulation/startPods';
import { joinNames } from '../wording';
import { podsOn } from './loss';

function refusal(
  { set, subject }: Simulation,
  budgets: readonly DisruptionBudgetFacts[],
  names: string,
): ForecastBlocker {
  const [first] = budgets;
  const object = `PodDisruptionBudget/${first.name}`;
  const limit = permanentLimit(first, set);
  const unmet = limit
    ? `${object} never allows a disruption (${limit}). ${names} cannot be evicted until you change or delete it.`
    : `${object} allows no further disruption. The eviction of ${names} is retried until it does.`;
  return {
    reason: 'DisruptionBudget',
    object,
    sentence:
      budgets.length > 1
        ? `${names}: Kubernetes cannot evict a pod that several PodDisruptionBudgets cover (${joinNames(
            budgets.map(each => each.name),
          )}). Keep only one.`
        : whyRoleIsProtected(subject.context, first) ?? unmet,
  };
}

/** How many pods may be evicted before others are ready again. */
function allowed(
  simulation: Simulation,
  budgets: readonly DisruptionBudgetFacts[],
  node: string,
): number {
  const { context } = simulation.subject;
  if (!hasData(context, 'poddisruptionbudgets')) {
    const why = `Unknown whether a PodDisruptionBudget blocks evictions: ${unknownReason(
      context,
      'poddisruptionbudgets',
    )}.`;
    return simulation.assume('unknown', why) ? 1 : Infinity;
  }
  if (budgets.length === 0) return Infinity;
  if (budgets.length > 1) return 0;
  const [budget] = budgets;
  const rivals = (context.inputs.siblings ?? [])
    .flatMap(it => it.ready)
    .filter(
      it => it.nodeName === node && matchesLabels(budget, it.labels),
    ).length;
  const why = `PodDisruptionBudget ${budget.name} also covers another StatefulSet. It is unknown whether its evicted pods return.`;
  return (
    budget.disruptionsAllowed -
    (rivals === 0 || simulation.assume('unknown', why) ? 0 : rivals)
  );
}

/** `kubectl drain` refuses pods with an emptyDir before it evicts any pod. */
function needsFlag(simulation: Simulation, ordinals: readonly number[]) {
  return ordinals.flatMap((ordinal): ForecastBlocker[] => {
    const { name, volumes } = simulation.identity(ordinal)!;
    if (!volumes.some(({ source }) => source === 'emptyDir')) return [];
    return [
      {
        reason: 'EmptyDir',
        object: `Pod/${name}`,
        sentence: `${name} has an emptyDir, so kubectl drain requires --delete-emptydir-data.`,
      },
    ];
  });
}

/**
 * Cordons the node and evicts its pods, as many at a time as the
 * PodDisruptionBudget allows.
 *
 * @internal
 */
export function simulateDrain(simulation: Simulation, node: string): void {
  const { context } = simulation.subject;
  const budgetsOf = (ordinal: number) => {
    const labels =
      context.slots.find(it => it.ordinal === ordinal)?.pod?.labels ??
      simulation.set.templateLabels;
    return context.inputs.disruptionBudgets.filter(it =>
      matchesLabels(it, labels),
    );
  };
  let left = podsOn(simulation, node);
  if (left.length === 0) return;
  simulation.closed.add(node);
  const flags = needsFlag(simulation, left);

  while (left.length > 0) {
    const evicted: number[] = [];
    for (const ordinal of left) {
      const budgets = budgetsOf(ordinal);
      const used = [...simulation.waiting.keys(), ...evicted].filter(other =>
        budgets.every(it => budgetsOf(other).includes(it)),
      );
      if (used.length < allowed(simulation, budgets, node))
        evicted.push(ordinal);
    }
    const names = joinNames(left.map(ordinal => simulation.nameOf(ordinal)));
    if (evicted.length === 0) {
      simulation.marks.add('held');
      simulation.addStep(
        {
          sentence: `The drain is blocked: ${names} cannot be evicted.`,
          blockers: [refusal(simulation, budgetsOf(left[0]), names)],
        },
        left,
      );
      break;
    }
    left = left.filter(it => !evicted.includes(it));
    terminatePods(simulation, evicted, 'deleted');
    startPods(simulation, evicted);
  }
  simulation.steps[0].blockers.push(...flags);
  settle(simulation);
}
