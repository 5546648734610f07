import {
  ClusterStatusView,
  ResourceFreshness,
  ResourceName,
} from '@stateful-apps/backstage-plugin-common';
import {
  StartupFault,
  summarizeFault,
} from '@stateful-apps/backstage-plugin-common/internal';
import {
  ClusterWatcher,
  WatchedCluster,
  WatchedFreshness,
} from '../watch/types';

/** Without these there is nothing to show. */
const ESSENTIAL: ReadonlySet<ResourceName> = new Set(['statefulsets', 'pods']);

const MAX_NAMED = 5;

/**
 * Readers of a cluster's status may lack access to the objects. Only the log
 * and the affected apps' views name them.
 */
export function redactObjectNames({
  unreadable,
  ...freshness
}: WatchedFreshness): ResourceFreshness {
  if (freshness.state !== 'partial') return freshness;
  const message = `Some ${freshness.resource} cannot be read and were skipped. The backend log names them.`;
  return { ...freshness, message };
}

/** The watch status of a cluster, or of one of its namespaces. */
export function clusterStatus(
  watched: WatchedCluster,
  namespace?: string,
  faults: readonly StartupFault[] = [],
): ClusterStatusView {
  const { cluster, watcher } = watched;
  const configProblems = [
    ...new Set(
      [...faults, ...(cluster.faults ?? [])].map(it =>
        summarizeFault(it.feature),
      ),
    ),
    ...(cluster.configProblems ?? []),
  ];
  const about = {
    name: cluster.name,
    ...(cluster.title && { title: cluster.title }),
    ...(configProblems.length > 0 && { configProblems }),
    ...(watcher?.namespaces().length ? { isLimited: true } : {}),
  };
  if (!watcher) {
    const message =
      cluster.message ?? `Cluster ${cluster.name} is not being watched.`;
    return { ...about, state: 'failed', message, notLive: [] };
  }
  const notLive = notLiveIn(watcher, namespace);
  const state = stateOf(notLive);
  if (state === 'live') return { ...about, state, notLive };
  if (namespace !== undefined) {
    return { ...about, state, message: messageOf(notLive, 1), notLive };
  }
  const mixed = mixedStatus(watcher);
  return { ...about, state, message: messageOf(notLive), notLive, ...mixed };
}

function notLiveIn(
  watcher: ClusterWatcher,
  namespace: string | undefined,
): ResourceFreshness[] {
  return watcher
    .freshness({ namespace, ignoreReconnects: true })
    .filter(({ state }) => state !== 'live')
    .map(redactObjectNames);
}

/** The status of a cluster in which some namespaces are unreadable and others are not. */
function mixedStatus(
  watcher: ClusterWatcher,
): Pick<ClusterStatusView, 'state' | 'message'> | undefined {
  const all = watcher
    .namespaces()
    .map(name => ({ name, state: stateOf(notLiveIn(watcher, name)) }));
  const broken = all
    .filter(({ state }) => state === 'failed' || state === 'stale')
    .map(({ name }) => name);
  if (broken.length === 0 || broken.length === all.length) return undefined;
  const more = broken.length - MAX_NAMED;
  const names = `${broken.slice(0, MAX_NAMED).join(', ')}${more > 0 ? ` and ${more} more` : ''}`;
  const noun = broken.length > 1 ? 'namespaces' : 'namespace';
  const cause = messageOf(notLiveIn(watcher, broken[0]), 1);
  return {
    state: all.some(({ state }) => state === 'loading') ? 'loading' : 'partial',
    message: `Cannot read ${noun} ${names}; other namespaces are not affected. ${cause} If a namespace was deleted, remove it from statefulApps.clusters[].namespaces and statefulApps.watch.`,
  };
}

/** Whether StatefulSets and pods have finished their first load. */
export function hasEssentials(freshness: ResourceFreshness[]): boolean {
  return freshness.every(
    ({ resource, state }) =>
      !ESSENTIAL.has(resource) || (state !== 'loading' && state !== 'failed'),
  );
}

function stateOf(notLive: ResourceFreshness[]): ClusterStatusView['state'] {
  const essential = notLive.filter(({ resource }) => ESSENTIAL.has(resource));
  const some = (state: ResourceFreshness['state'], of = essential) =>
    of.some(it => it.state === state);
  if (some('failed') || some('forbidden')) return 'failed';
  if (some('loading')) return 'loading';
  if (some('stale', notLive)) return 'stale';
  return notLive.length > 0 ? 'partial' : 'live';
}

/**
 * One cause often affects several resources, so messages are deduplicated.
 * Essential resources come first.
 */
function messageOf(notLive: ResourceFreshness[], limit = 3): string {
  const sorted = [...notLive].sort(
    (a, b) =>
      Number(ESSENTIAL.has(b.resource)) - Number(ESSENTIAL.has(a.resource)),
  );
  // One command fixes all denials, so the first stands for the others.
  const denial = sorted.find(({ state }) => state === 'forbidden');
  const sentences = sorted
    .filter(it => it.state !== 'forbidden' || it === denial)
    .map(
      ({ resource, state, message }) => message ?? `${resource} are ${state}.`,
    );
  return [...new Set(sentences)].slice(0, limit).join(' ');
}
