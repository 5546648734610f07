import { createDeferred } from '@backstage/types';
import { setTimeout as sleep } from 'node:timers/promises';
import { fetchText } from '../backend/clients';
import { Side } from '../backend/config';
import {
  CloseTab,
  openKubernetesTab,
  openStatefulTab,
  OpenTab,
  signIn,
  Viewer,
} from '../backend/tabs';
import { namespaceOf } from '../fakeApi/FakeCluster';
import { Options } from '../options';
import { counted, Result } from '../results/Result';
import { Backend, Rig } from '../Rig';
import { untilReady } from '../untilReady';
import { coldStart } from './coldStart';
import { perMinute, TrafficRate } from './load';

/** Spreads the polls of many viewers evenly over ten seconds. */
const OPENING_GAP_MS = 100;
/** Long enough for every poll to have run, so that compilation is not counted. */
const WARM_UP_MS = 60_000;
const CATALOG_TIMEOUT_MS = 180_000;

type Kind = 'plain' | 'Consul';

interface Sample extends TrafficRate {
  cores: number;
  heap: number;
}

/** Observes a backend while each of these users has its tab open. */
type Observe = (names: string[], warmUpMs?: number) => Promise<Sample>;

/** The cluster starts with one Consul app for each viewer. */
function namesOf(
  options: Options,
  kind: Kind,
  length = options.viewers,
): string[] {
  const first = kind === 'Consul' ? 0 : options.viewers;
  return Array.from({ length }, (_, at) => namespaceOf(first + at));
}

/** Runs `work` with a cluster and a backend in which every user's tab works. */
function withSide<T>(
  side: Side,
  options: Options,
  work: (observe: Observe) => Promise<T>,
): Promise<T> {
  const openTab = side === 'plugin' ? openStatefulTab : openKubernetesTab;
  const users = [...namesOf(options, 'Consul'), ...namesOf(options, 'plain')];
  const { apps, viewers: consulApps, windowSeconds: seconds } = options;
  if (apps < users.length)
    throw new Error('--apps must be at least twice --viewers.');
  const size = { apps, consulApps };
  return Rig.with(size, options, rig =>
    rig.withBackend(
      side,
      async backend => {
        if (side === 'plugin') await coldStart(rig, backend);
        await untilCataloged(rig, backend, users.length);
        const viewers = new Map<string, Viewer>();
        for (const name of users)
          viewers.set(name, await signIn(backend.url, name));
        return work(async (names, warmUpMs = 0) => {
          const present = names.map(name => viewers.get(name)!);
          const close = await openAll(openTab, backend, present);
          await sleep(warmUpMs);
          await rig.resetCounts();
          const cores = await backend.profile(
            `viewers-${side}-${names.length}-${names[0]}`,
            () => backend.coresDuring(() => sleep(seconds * 1000)),
          );
          const traffic = perMinute(await rig.counts(), seconds);
          const heap = await backend.heapMegabytes();
          await close();
          console.log(
            `# ${side}, ${counted(names.length, 'viewer')}: ${cores.toFixed(3)} cores`,
          );
          return { ...traffic, cores, heap };
        });
      },
      { users },
    ),
  );
}

function untilCataloged(rig: Rig, { url }: Backend, count: number) {
  const query = 'filter=kind=component&fields=kind';
  const check = async () => {
    const { length } = JSON.parse(
      await fetchText(`${url}/api/catalog/entities?${query}`, rig.tokens[0]),
    );
    if (length < count) throw new Error(`The catalog has ${length} entities.`);
  };
  return untilReady(CATALOG_TIMEOUT_MS, check, 1_000);
}

async function openAll(
  openTab: OpenTab,
  { url }: Backend,
  viewers: Viewer[],
): Promise<CloseTab> {
  const tabs: CloseTab[] = [];
  for (const viewer of viewers) {
    const [tab] = await Promise.all([
      // An app's owner is known up to 30 seconds after the catalog has its entity.
      untilReady(CATALOG_TIMEOUT_MS, () => openTab(url, viewer), 1_000),
      sleep(OPENING_GAP_MS),
    ]);
    tabs.push(tab);
  }
  return async () => void (await Promise.all(tabs.map(close => close())));
}

/** This plugin's sample and the Kubernetes plugin's. */
type Pair = [ours: Sample, theirs: Sample];

function viewerRows(
  { viewers }: Options,
  kind: Kind,
  count: number,
  [ours, theirs]: Pair,
  [ourIdle, theirIdle]: Pair,
): Result[] {
  const size = `${counted(count, 'viewer')} of different ${kind} apps`;
  const row = (measure: string, unit: string, key: keyof Sample): Result => ({
    ...{ id: 'B22', measure, size, unit },
    baseline: theirs[key],
    plugin: ours[key],
  });
  const added = (name: string, unit: string, key: keyof Sample): Result => ({
    ...row(`added ${name}`, unit, key),
    baseline: theirs[key] - theirIdle[key],
    plugin: ours[key] - ourIdle[key],
  });
  const isMany = count === viewers;
  const cpu = added('CPU', 'cores', 'cores');
  const rows = [
    { ...cpu, goal: { ratioAtLeast: isMany ? 2 : 1, required: true } },
    row('API server requests', '1/min', 'requests'),
    row('API server bytes', 'B/min', 'bytes'),
  ];
  if (!isMany) return rows;
  return [
    ...rows,
    {
      ...row('lists and watches only', '1/min', 'objectRequests'),
      // By the time of the Consul apps, renewed watches can be counted twice.
      goal: { ratioAtLeast: 9 * count, required: kind === 'plain' },
    },
    { ...added('heap', 'MB', 'heap'), isUnlike: true },
  ];
}

function idleRows({ apps, viewers }: Options, [ours, theirs]: Pair): Result[] {
  const size = `${counted(apps, 'StatefulSet')}, ${viewers} of them Consul`;
  const row = (name: string, unit: string, key: keyof Sample): Result => ({
    ...{ id: 'B22', measure: `${name} without viewers`, size, unit },
    baseline: theirs[key],
    isUnlike: true,
    plugin: ours[key],
  });
  return [
    row('CPU', 'cores', 'cores'),
    row('API server requests', '1/min', 'requests'),
    row('API server bytes', 'B/min', 'bytes'),
    row('whole backend heap', 'MB', 'heap'),
  ];
}

/** Runs `work` with two backends of this plugin that start together, so that their periodic tasks coincide. */
async function withTwins<T>(
  options: Options,
  work: (first: Observe, second: Observe) => Promise<T>,
): Promise<T> {
  const started = createDeferred<Observe>();
  const finished = createDeferred();
  const twin = withSide('plugin', options, second => {
    started.resolve(second);
    return finished;
  }).catch(error => started.reject(error));
  try {
    return await withSide('plugin', options, async first =>
      work(first, await started),
    );
  } finally {
    finished.resolve();
    await twin;
  }
}

/**
 * Measures signed-in viewers of different apps. All backends are observed at
 * the same time, so other work on the host affects them alike.
 */
export function measureViewers(options: Options): Promise<Result[]> {
  return withSide('baseline', options, theirs =>
    withTwins(options, async (ours, unviewed) => {
      const most = options.viewers;
      const tenth = Math.ceil(most / 10);
      const observe = (kind: Kind, count: number, warmUpMs = 0) => {
        const names = namesOf(options, kind, count);
        return Promise.all([
          ours(names, warmUpMs),
          theirs(names, warmUpMs),
          unviewed([], warmUpMs + count * OPENING_GAP_MS),
        ]);
      };
      const many = await observe('plain', most, WARM_UP_MS);
      const few = await observe('plain', tenth);
      // Late, so that no work of the start is subtracted.
      const [ourIdle, theirIdle] = await observe('plain', 0);
      // Last, because an app is probed more often for a while after its viewer leaves.
      const fewConsul = await observe('Consul', tenth);
      const manyConsul = await observe('Consul', most);
      const rows = (kind: Kind, count: number, samples: Sample[]) =>
        viewerRows(
          options,
          kind,
          count,
          [samples[0], samples[1]],
          [samples[2], theirIdle],
        );
      return [
        ...idleRows(options, [ourIdle, theirIdle]),
        ...rows('plain', tenth, few),
        ...rows('plain', most, many),
        ...rows('Consul', tenth, fewConsul),
        ...rows('Consul', most, manyConsul),
      ];
    }),
  );
}
