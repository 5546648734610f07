import {
  DisruptionBudgetFacts,
  ForecastBlocker,
  matchesLabels,
} from '../../common';
import { hasData, unknownReason } from '../../status/contextQueries';
import { whyRoleIsProtected } from '../../status/replication/roles';
import { isOperatorBudget } from '../../status/replication/selectors';
import { describeFailedCount, permanentLimit } from '../../status/workload';
import { findPlacement } from '../placement';
import { joinNames } from '../wording';
import { Simulation } from './Simulation';

function refusal(
  { set, subject }: Simulation,
  budgets: readonly DisruptionBudgetFacts[],
  names: string,
): ForecastBlocker {
  const [first] = budgets;
  const object = `PodDisruptionBudget/${first.name}`;
  const limit = permanentLimit(first, set);
  const failed = describeFailedCount(first);
  const unmet = limit
    ? `${object} never allows a disruption (${limit}). ${names} cannot be evicted until you change or delete it.`
    : `${object} allows no further disruption. The eviction of ${names} is retried until it does.`;
  return {
    reason: 'DisruptionBudget',
    object,
    sentence:
      budgets.length > 1
        ? `${names}: Kubernetes cannot evict a pod that several PodDisruptionBudgets cover (${joinNames(budgets.map(each => each.name))}). Keep only one.`
        : ((failed && `${failed.sentence} ${failed.remedy}`) ??
          whyRoleIsProtected(subject.context, first) ??
          unmet),
  };
}

/** The PodDisruptionBudgets that cover a replica's pod. */
export function budgetsOf(
  { subject: { context }, set }: Simulation,
  ordinal: number,
): DisruptionBudgetFacts[] {
  const labels =
    context.slots.find(it => it.ordinal === ordinal)?.pod?.labels ??
    set.templateLabels;
  return context.inputs.disruptionBudgets.filter(it =>
    matchesLabels(it, labels),
  );
}

/** The ready pods of other StatefulSets on a replica's node that may use up its PDB until the node returns. */
function rivalsOf(
  simulation: Simulation,
  budget: DisruptionBudgetFacts,
  ordinal: number,
) {
  const node = simulation.identity(ordinal)?.place?.node;
  return (simulation.subject.context.inputs.siblings ?? []).flatMap(
    ({ ready }) =>
      ready.filter(
        it =>
          it.nodeName === node &&
          !it.canMove &&
          matchesLabels(budget, it.labels),
      ),
  );
}

/** How many of the app's pods may be down, including this replica's. */
function allowance(simulation: Simulation, ordinal: number): number {
  const { context } = simulation.subject;
  if (!hasData(context, 'poddisruptionbudgets')) {
    const why = `Unknown whether a PodDisruptionBudget blocks evictions: ${unknownReason(context, 'poddisruptionbudgets')}.`;
    return simulation.assume('unknown', why) ? 1 : Infinity;
  }
  const [budget, second] = budgetsOf(simulation, ordinal);
  const { pod } = context.slots.find(it => it.ordinal === ordinal) ?? {};
  // The eviction API ignores PDBs for these pods.
  if (!budget || pod?.deletionTimestamp || pod?.phase !== 'Running')
    return Infinity;
  if (second) return -Infinity;
  if (!simulation.identity(ordinal)?.pod?.ready && !budget.holdsUnreadyPods)
    return Infinity;

  if (isOperatorBudget(budget)) return 1;
  const rivals = rivalsOf(simulation, budget, ordinal);
  if (rivals.length === 0) return budget.disruptionsAllowed;
  // If none of the pods can return, the order of the evictions makes no difference.
  const isCertain =
    rivals.every(it => it.canMove === false) &&
    findPlacement(context, ordinal, simulation).found === 'no';
  const why = `PodDisruptionBudget ${budget.name} also covers another StatefulSet. It is unknown whether its evicted pods return.`;
  return (
    budget.disruptionsAllowed -
    (isCertain || !simulation.assume('unknown', why) ? rivals.length : 0)
  );
}

/** Whether a PDB is used up by a pod of another StatefulSet that will be ready again. */
function siblingRecovers(
  simulation: Simulation,
  [budget]: readonly DisruptionBudgetFacts[],
): boolean {
  const { context, view } = simulation.subject;
  return (
    budget?.disruptionsAllowed === 0 &&
    view.identities.every(it => !it.pod || it.pod.ready) &&
    (context.inputs.siblings ?? []).some(it => it.ready.length < it.replicas) &&
    simulation.assume(
      'unknown',
      `PodDisruptionBudget ${budget.name} also covers another StatefulSet. It is unknown whether its unready pod recovers.`,
    )
  );
}

/**
 * The replicas that their PodDisruptionBudgets let a drain evict together.
 *
 * @param down - The evicted replicas that are not ready again.
 * @param recovered - Replicas that are unready now, and will be ready by then.
 */
export function evictable(
  simulation: Simulation,
  ordinals: readonly number[],
  down: readonly number[],
  recovered?: readonly number[],
): number[] {
  const evicted: number[] = [];
  for (const ordinal of ordinals) {
    const budgets = budgetsOf(simulation, ordinal);
    const shares = (other: number) =>
      budgets.every(it => budgetsOf(simulation, other).includes(it));
    // The PDB's status already counts the pods that are not ready.
    const used = [...down, ...evicted].filter(
      it =>
        shares(it) &&
        (simulation.identity(it)?.pod?.ready || recovered?.includes(it)),
    );
    const isLimited = budgets.some(
      it => it.syncError ?? permanentLimit(it, simulation.set),
    );
    const regained =
      recovered &&
      !isLimited &&
      (recovered.some(shares) || siblingRecovers(simulation, budgets))
        ? 1
        : 0;
    if (used.length < allowance(simulation, ordinal) + regained)
      evicted.push(ordinal);
  }
  return evicted;
}

/** Records that a drain waits for these replicas indefinitely. */
export function blockDrain(simulation: Simulation, ordinals: number[]): void {
  const names = joinNames(ordinals.map(it => simulation.nameOf(it)));
  const budgets = budgetsOf(simulation, ordinals[0]);
  const blockers =
    budgets.length > 0 ? [refusal(simulation, budgets, names)] : [];
  const rivals =
    budgets.length === 1 && budgets[0].disruptionsAllowed > 0
      ? rivalsOf(simulation, budgets[0], ordinals[0])
      : [];
  if (rivals.length > 0) {
    blockers[0].sentence +=
      ' The PDB also covers another StatefulSet on that node. Any of these pods may be evicted first, and stay down.';
    simulation.marks.add('contested');
  }
  simulation.marks.add('held');
  simulation.addStep(
    { sentence: `The drain is blocked: ${names} cannot be evicted.`, blockers },
    ordinals,
  );
}
