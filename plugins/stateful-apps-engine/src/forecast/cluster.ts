import {
  AppForecast,
  ClusterCoverage,
  ClusterForecastView,
  ClusterStatusView,
  countLabels,
  FORECAST_OUTCOMES,
  ForecastOutcome,
  impactOf,
  impactRank,
  listFirst,
  ResourceName,
  worstImpact,
} from '../common';

const OUTCOMES = Object.keys(FORECAST_OUTCOMES) as ForecastOutcome[];

/** The resources whose data decides an outcome. */
const RESOURCES: readonly ResourceName[] = [
  'statefulsets',
  'pods',
  'nodes',
  'poddisruptionbudgets',
  'persistentvolumeclaims',
  'persistentvolumes',
];

/** @internal */
export function worseOutcome(
  a: ForecastOutcome,
  b: ForecastOutcome,
): ForecastOutcome {
  return OUTCOMES.indexOf(a) >= OUTCOMES.indexOf(b) ? a : b;
}

/** Orders the apps of a forecast as text, worst first. @internal */
export function forecastSortKey(app: Omit<AppForecast, 'owners'>): string {
  return `${1999 - impactRank(app.impact)} ${app.id}`;
}

/**
 * Says what an answer about a cluster leaves out.
 *
 * @returns also `atBest`, the best outcome that the answer may have.
 * @internal
 */
export function describeCoverage(facts: {
  status: ClusterStatusView;
  isLoading: boolean;
  hasHiddenApps: boolean;
  asOf: string;
}): ClusterCoverage & { atBest: ForecastOutcome } {
  const { status, isLoading, hasHiddenApps, asOf } = facts;
  const stale = [...new Set(status.notLive.map(it => it.resource))].filter(it =>
    RESOURCES.includes(it),
  );
  const problems = [
    hasHiddenApps && 'It omits the apps that you may not read.',
    status.isLimited && 'It omits the namespaces that are not watched.',
    isLoading && 'The cluster is still loading.',
    stale.length > 0 &&
      `The data on ${listFirst(stale)} is missing or stale. ${status.message ?? ''}`.trim(),
  ].flatMap(it => it || []);
  return {
    partial: problems.length > 0,
    problems,
    notCovered:
      'Deployments and other workloads are not covered, only StatefulSets. Their PodDisruptionBudgets can block a drain too. Admission rules and quotas are not checked, except by the last recovery check of an app.',
    asOf,
    atBest: isLoading || stale.length > 0 ? 'unknown' : 'unaffected',
  };
}

/** The figures over all apps of a forecast. @internal */
export function countOutcomes(
  apps: ReadonlyArray<Omit<AppForecast, 'owners'>>,
  atBest: ForecastOutcome,
): Pick<
  ClusterForecastView,
  'outcome' | 'counts' | 'impact' | 'labelCounts' | 'unhealthy' | 'total'
> {
  const counts = Object.fromEntries(
    OUTCOMES.map(it => [it, 0]),
  ) as ClusterForecastView['counts'];
  for (const { outcome } of apps) counts[outcome] += 1;
  const impacts = apps.map(it => it.impact);
  return {
    outcome: OUTCOMES.filter(it => counts[it] > 0).reduce(worseOutcome, atBest),
    counts,
    impact: worstImpact([impactOf(atBest), ...impacts]),
    labelCounts: countLabels(impacts),
    unhealthy: apps.filter(
      it =>
        it.outcome !== 'unaffected' && it.state !== 'healthy' && !it.isDeleted,
    ).length,
    total: apps.length,
  };
}
