import { setTimeout as sleep } from 'node:timers/promises';
import {
  ANNOTATION_RESTORE_TEST_SCHEDULE,
  AppListView,
} from '@stateful-apps/backstage-plugin-common';
import { fetchText } from '../backend/clients';
import { CLUSTER } from '../backend/config';
import { Options } from '../options';
import { counted, Result } from '../results/Result';
import { Backend, Rig } from '../Rig';
import { untilReady } from '../untilReady';
import { coldStart, settledHeap } from './coldStart';
import { allTaken, configWith, listMs } from './snapshots';

const ID = 'B24';
const STALLED_MS = 120_000;

/** What a backend costs while nothing is due. */
const IDLE_ROWS = {
  requests: { measure: 'API server requests', unit: '1/min' },
  queries: { measure: 'database queries', unit: '1/min' },
  writes: { measure: 'database writes, without trends', unit: '1/min' },
  cores: { measure: 'CPU', unit: 'cores' },
  heap: { measure: 'whole backend heap', unit: 'MB' },
  list: { measure: "time of the fleet's list", unit: 'ms' },
};

type IdleCost = Record<keyof typeof IDLE_ROWS, number>;

/** The recovery checks of a new fleet take hours, in which no backend is idle. */
const scheduling = (settings = {}) =>
  configWith(
    { snapshots: { enabled: true }, ...settings },
    { recoveryChecks: false },
  );

async function observeIdle(rig: Rig, backend: Backend): Promise<IdleCost> {
  const { windowSeconds } = rig.options;
  const count = (what: string): Promise<number> => backend.process.call(what);
  const heap = await settledHeap(backend);
  const queries = await count('databaseQueries');
  const writes = await count('databaseWrites');
  await rig.resetCounts();
  const cores = await backend.profile('idle', () =>
    backend.coresDuring(() => sleep(windowSeconds * 1000)),
  );
  const factor = 60 / windowSeconds;
  return {
    requests: (await rig.counts()).objectRequests * factor,
    queries: ((await count('databaseQueries')) - queries) * factor,
    writes: ((await count('databaseWrites')) - writes) * factor,
    cores,
    heap,
    list: await listMs(rig, backend),
  };
}

/** Waits until this backend lists every app with the filter, for as long as their number grows. */
async function allListed(
  { size, tokens }: Rig,
  { url }: Backend,
  filter: string,
): Promise<void> {
  const list = `${url}/api/stateful-apps/apps?cluster=${CLUSTER}&limit=1&${filter}`;
  let listed = 0;
  const checkGrown = async () => {
    const { total }: AppListView = JSON.parse(await fetchText(list, tokens[0]));
    if (total <= listed) throw new Error(`Only ${total} apps have ${filter}.`);
    listed = total;
  };
  while (listed < size.apps) await untilReady(STALLED_MS, checkGrown, 1000);
}

/** All apps become due at once, while both backends watch them. Returns the seconds until all have passed. */
async function testAll(rig: Rig, backends: Backend[]): Promise<number> {
  for (const backend of backends)
    await allListed(rig, backend, 'protection=protected');
  const start = performance.now();
  await rig.annotate({ [ANNOTATION_RESTORE_TEST_SCHEDULE]: '7d' });
  for (const backend of backends)
    await allListed(rig, backend, 'restoreTest=readable');
  return (performance.now() - start) / 1000;
}

/** Two backends test all apps, on the database of `before`. One is then observed alone. */
async function measureTests(rig: Rig, before: Backend, untested: IdleCost) {
  const { apps } = rig.size;
  const withBackend = <T>(work: (backend: Backend) => Promise<T>) =>
    rig.withBackend('plugin', work, {
      config: scheduling({
        restoreTests: { unattended: true, schedule: 'off' },
      }),
      replicaOf: before,
    });
  const { seconds, tested } = await withBackend(async first => ({
    seconds: await withBackend(second => testAll(rig, [first, second])),
    tested: await observeIdle(rig, first),
  }));
  const { pods, left, mostAtOnce } = await rig.testCounts();
  const row = { id: ID, size: `${counted(apps, 'StatefulSet')}, 2 backends` };
  const atMost = (measure: string, plugin: number, most: number): Result => ({
    ...row,
    measure,
    unit: 'pods',
    plugin,
    goal: { atMost: most, required: true },
  });
  return [
    {
      ...row,
      measure: 'until every app has passed a restore test',
      unit: 's',
      plugin: seconds,
    },
    atMost('restore tests beyond one per app', pods - apps, 0),
    atMost('most restore tests at a time', mostAtOnce, 2),
    atMost('pods left after the restore tests', left, 0),
    ...idleRows(tested, counted(apps, 'tested app'), untested),
  ];
}

function idleRows(cost: IdleCost, size: string, base?: IdleCost): Result[] {
  return Object.entries(IDLE_ROWS).map(([name, { measure, unit }]) => {
    const key = name as keyof IdleCost;
    return {
      id: ID,
      measure: `idle: ${measure}`,
      size,
      unit,
      baseline: base?.[key],
      plugin: cost[key],
      ...(base && { goal: { ratioAtLeast: 1 } }),
    };
  });
}

/** Measures what scheduled apps cost while idle. With `isTested`, also their restore tests, and that cost afterwards. */
export function measureScheduledApps(
  options: Options,
  isTested: boolean,
): Promise<Result[]> {
  const { apps } = options;
  const config = scheduling();
  return Rig.with({ apps, consulApps: 0, snapshotsPerApp: 0 }, options, rig =>
    rig.withBackend(
      'plugin',
      async backend => {
        await coldStart(rig, backend);
        // Because the replicas copy each other, one test covers an app.
        await rig.annotate({ 'stateful-apps.io/replication': 'primary' });
        await allTaken(rig);
        await allListed(rig, backend, 'protection=protected');
        const untested = await observeIdle(rig, backend);
        await backend.process.stop();
        return [
          ...idleRows(untested, counted(apps, 'scheduled app')),
          ...(isTested ? await measureTests(rig, backend, untested) : []),
        ];
      },
      { config },
    ),
  );
}
