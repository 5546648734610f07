import { FreshnessState } from '@stateful-apps/backstage-plugin-common';
import { RESOURCE_NAMES } from '@stateful-apps/backstage-plugin-common/internal';
import { GatewayCluster } from '@stateful-apps/backstage-plugin-node';
import { knownAsOf } from '@stateful-apps/engine/status';
import { Clock, isoTime } from '../lib/clock';
import { ClusterWatcher, FleetWatcher } from '../watch/types';
import { clusterAttributes, Gauge, NO_VALUE, Sample } from './gauges';

const NO_WATCHES: Readonly<Record<FreshnessState, number>> = {
  loading: 0,
  live: 0,
  partial: 0,
  stale: 0,
  forbidden: 0,
  failed: 0,
};

const HAS_DATA: ReadonlySet<FreshnessState> = new Set([
  'live',
  'partial',
  'stale',
]);

/**
 * Seconds since the StatefulSets and pods of a cluster, or of one namespace,
 * were last known to be current. Exactly 0 while they are current.
 */
export function watchAge(
  watcher: ClusterWatcher | undefined,
  clock: Clock,
  namespace?: string,
): number {
  if (!watcher) return NO_VALUE;
  const freshness = watcher.freshness({ namespace, ignoreReconnects: true });
  const hasData = freshness
    .filter(
      ({ resource }) => resource === 'statefulsets' || resource === 'pods',
    )
    .every(({ state }) => HAS_DATA.has(state));
  if (!hasData) return NO_VALUE;
  const now = isoTime(clock);
  const asOf = knownAsOf(freshness, now, watcher.answeredAt());
  return (Date.parse(now) - Date.parse(asOf)) / 1000;
}

/** The gauges that show whether this backend replica can see its clusters. */
export function clusterGauges(options: {
  fleet: FleetWatcher;
  clock: Clock;
}): Gauge[] {
  const { fleet, clock } = options;
  const perCluster = (value: (watcher?: ClusterWatcher) => number) => () =>
    [...fleet.clusters()].map(([name, { watcher }]): Sample => [
      value(watcher),
      clusterAttributes(name),
    ]);
  return [
    {
      name: 'stateful_apps.gateway.up',
      description:
        '1 if the last request for the cluster list succeeded, otherwise 0.',
      read: () => [[Number(fleet.listed() && !fleet.problem())]],
    },
    {
      name: 'stateful_apps.clusters',
      description: 'Clusters in the last cluster list.',
      unit: '{cluster}',
      read: () => [[fleet.clusters().size]],
    },
    {
      name: 'stateful_apps.cluster.up',
      description:
        '1 if StatefulSets and pods are current in every watched namespace, otherwise 0.',
      read: perCluster(watcher => Number(watchAge(watcher, clock) === 0)),
    },
    {
      // The Prometheus exporter does not append units to names.
      name: 'stateful_apps.watch.age_seconds',
      description:
        'Time since StatefulSets and pods were last known to be current. -1 without data.',
      unit: 's',
      read: perCluster(watcher => watchAge(watcher, clock)),
    },
    {
      name: 'stateful_apps.token.expiry_seconds',
      description:
        'Time until a Kubernetes or Prometheus token from the config or a file expires, and 0 afterwards. Without an expiry, only the read token has a series, with -1.',
      unit: 's',
      read: () =>
        [...fleet.clusters().values()].flatMap(({ cluster }) =>
          tokenSamples(cluster, clock.now()),
        ),
    },
    {
      name: 'stateful_apps.watches',
      description:
        'Watches that are loading, live, partial, stale, forbidden or failed. They stay live for a while after an API server hangs.',
      unit: '{watch}',
      finalValue: 0,
      read: () =>
        [...fleet.clusters()].flatMap(([name, { watcher }]) =>
          Object.entries(countWatches(watcher)).map(
            ([state, count]): Sample => [
              count,
              { ...clusterAttributes(name), state },
            ],
          ),
        ),
    },
  ];
}

function countWatches(
  watcher: ClusterWatcher | undefined,
): Record<FreshnessState, number> {
  if (!watcher) return { ...NO_WATCHES, failed: RESOURCE_NAMES.length };
  const counts = { ...NO_WATCHES };
  for (const { state } of watcher.freshness({ ignoreReconnects: true })) {
    counts[state] += 1;
  }
  return counts;
}

/** Every cluster has a `read` series, so that the metric exists before a token expires. */
function tokenSamples(
  { name, expiringTokens = [] }: GatewayCluster,
  now: number,
): Sample[] {
  const labels = (credential: string, isFile?: boolean) => ({
    ...clusterAttributes(name),
    credential,
    source: isFile ? 'file' : 'config',
  });
  const samples = expiringTokens.map(
    ({ credential, expiresAt, isFile }): Sample => [
      Math.max(0, Date.parse(expiresAt) - now) / 1000,
      labels(credential, isFile),
    ],
  );
  const hasRead = expiringTokens.some(it => it.credential === 'read');
  return hasRead ? samples : [[NO_VALUE, labels('read')], ...samples];
}
