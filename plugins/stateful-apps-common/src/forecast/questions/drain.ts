import { hasData, unknownReason } from '../../assess/contextQueries';
import { matchesLabels } from '../../lib/labels';
import { DisruptionBudgetFacts, ForecastBlocker } from '../../model';
import { terminatePods } from '../simulation/endPods';
import { settle, Simulation } from '../simulation/Simulation';
import { startPods } from '../simulation/startPods';
import { joinNames } from '../wording';
import { podsOn } from './loss';

function refusal(
  budgets: readonly DisruptionBudgetFacts[],
  names: string,
): ForecastBlocker {
  const [first] = budgets;
  const object = `PodDisruptionBudget/${first.name}`;
  return {
    reason: 'DisruptionBudget',
    object,
    sentence:
      budgets.length > 1
        ? `${names}: Kubernetes evicts no pod that several budgets cover (${joinNames(
            budgets.map(each => each.name),
          )}). Leave one of them.`
        : `${object} allows no more disruption: the eviction of ${names} is tried again until it does.`,
  };
}

/** How many pods may be evicted before others are ready again. */
function allowed(
  course: Simulation,
  budgets: readonly DisruptionBudgetFacts[],
): number {
  const { context } = course.subject;
  if (!hasData(context, 'poddisruptionbudgets')) {
    const why = `It is not known whether a disruption budget holds evictions up: ${unknownReason(
      context,
      'poddisruptionbudgets',
    )}.`;
    return course.assume('unknown', why) ? 1 : Infinity;
  }
  if (budgets.length === 0) return Infinity;
  return budgets.length > 1 ? 0 : budgets[0].disruptionsAllowed;
}

/** `kubectl drain` refuses pods with such volumes before it evicts any. */
function needsFlag(course: Simulation, ordinals: readonly number[]) {
  return ordinals.flatMap((ordinal): ForecastBlocker[] => {
    const { name, volumes } = course.identity(ordinal)!;
    if (!volumes.some(({ source }) => source === 'emptyDir')) return [];
    return [
      {
        reason: 'EmptyDir',
        object: `Pod/${name}`,
        sentence: `kubectl drain refuses ${name}, which has an emptyDir, unless it is told --delete-emptydir-data.`,
      },
    ];
  });
}

/**
 * The node takes no pods any more, and those that it has are evicted, as many
 * at a time as the disruption budget allows.
 *
 * @internal
 */
export function simulateDrain(course: Simulation, node: string): void {
  const { context } = course.subject;
  const budgets = context.inputs.disruptionBudgets.filter(budget =>
    matchesLabels(budget, course.set.templateLabels),
  );
  let left = podsOn(course, node);
  if (left.length === 0) return;
  course.closed.add(node);
  const flags = needsFlag(course, left);
  const most = allowed(course, budgets);
  while (left.length > 0) {
    const now = Math.max(most - course.waiting.size, 0);
    const names = joinNames(left.map(ordinal => course.nameOf(ordinal)));
    if (now === 0) {
      course.marks.add('held');
      course.addStep(
        {
          sentence: `The drain waits: ${names} may not be evicted.`,
          blockers: [refusal(budgets, names)],
        },
        left,
      );
      break;
    }
    const evicted = left.slice(0, now);
    left = left.slice(now);
    terminatePods(course, evicted, 'deleted');
    startPods(course, evicted);
  }
  course.steps[0].blockers.push(...flags);
  settle(course);
}
