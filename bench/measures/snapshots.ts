import { randomBytes } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { JsonObject } from '@backstage/types';
import { fetchText } from '../backend/clients';
import { CLUSTER } from '../backend/config';
import { namespaceOf } from '../fakeApi/FakeCluster';
import { Options } from '../options';
import { percentile } from '../results/percentile';
import { counted, Result } from '../results/Result';
import { Backend, Rig } from '../Rig';
import { untilReady } from '../untilReady';
import { coldStart, settledHeap } from './coldStart';

const ID = 'B21';
const CLAIMS_PER_APP = 3;
const SNAPSHOTS_PER_APP = 10;
const REQUESTS = 101;
/** Without a delay, requests would hardly overlap. */
const DELAY_MS = 20;
const ALL_TAKEN_MS = 20 * 60_000;
const BACKUP_KEY = randomBytes(32).toString('base64');

/** The config of a backend that may change the apps, with these further settings. */
export function configWith(
  settings: JsonObject,
  repair: JsonObject = {},
): JsonObject {
  const cluster = {
    name: CLUSTER,
    namespaces: ['app-*'],
    serviceAccountToken: 'bench-repair',
  };
  return {
    permission: { enabled: true },
    statefulApps: {
      repair: {
        enabled: true,
        backupKey: BACKUP_KEY,
        clusters: [cluster],
        ...repair,
      },
      ...settings,
    },
  };
}

/** Runs `work` once a backend has read all apps, and the last app's snapshots. */
function withLiveBackend<T>(
  rig: Rig,
  work: (backend: Backend) => Promise<T>,
  {
    enabled = true,
    replicaOf,
  }: { enabled?: boolean; replicaOf?: Backend } = {},
): Promise<T> {
  const { apps, snapshotsPerApp } = rig.size;
  const path = `/api/stateful-apps/apps/${CLUSTER}/${namespaceOf(apps - 1)}/database`;
  const run = async (backend: Backend) => {
    await coldStart(rig, backend);
    await untilReady(120_000, async () => {
      const app = JSON.parse(
        await fetchText(backend.url + path, rig.tokens[0]),
      );
      if (app.snapshots?.items.length !== snapshotsPerApp)
        throw new Error('The snapshots have not been read.');
    });
    return work(backend);
  };
  return rig.withBackend('plugin', run, {
    config: configWith({ snapshots: { enabled } }),
    replicaOf,
  });
}

/** The median time of the fleet's list. */
export async function listMs(rig: Rig, backend: Backend): Promise<number> {
  const times: number[] = [];
  while (times.length < REQUESTS) {
    const start = performance.now();
    await fetchText(`${backend.url}/api/stateful-apps/apps`, rig.tokens[0]);
    times.push(performance.now() - start);
  }
  times.sort((a, b) => a - b);
  return percentile(times, 0.5);
}

/** The requests of the start and one window, and then the list's median time and the heap. */
async function observe(rig: Rig, backend: Backend) {
  await sleep(rig.options.windowSeconds * 1000);
  const requests = (await rig.counts()).objectRequests;
  const heap = await settledHeap(backend);
  return { requests, heap, listMs: await listMs(rig, backend) };
}

/** Gives all apps a schedule, and waits until every PVC has a snapshot. */
export async function allTaken(rig: Rig): Promise<void> {
  const claims = rig.size.apps * CLAIMS_PER_APP;
  await rig.annotate({ 'stateful-apps.io/backup-schedule': '0 3 * * *' });
  const checkTaken = async () => {
    const taken = (await rig.snapshotCounts()).claims;
    if (taken < claims)
      throw new Error(`Only ${taken} of ${claims} PVCs have a snapshot.`);
  };
  await untilReady(ALL_TAKEN_MS, checkTaken, 500);
}

/** All apps get their schedule at once, while both backends watch them. */
async function takeAll(rig: Rig): Promise<Result[]> {
  const { apps } = rig.size;
  const claims = apps * CLAIMS_PER_APP;
  await rig.setDelay(DELAY_MS);
  await rig.resetCounts();
  const start = performance.now();
  await allTaken(rig);
  const seconds = (performance.now() - start) / 1000;
  // A duplicate could come at a later tick of either scheduler.
  await sleep(rig.options.windowSeconds * 1000);
  const row = { id: ID, size: `${counted(apps, 'StatefulSet')}, 2 backends` };
  return [
    {
      ...row,
      measure: 'until every PVC has its scheduled snapshot',
      unit: 's',
      plugin: seconds,
    },
    {
      ...row,
      measure: 'snapshots requested more than once',
      unit: 'requests',
      plugin: (await rig.snapshotCounts()).creations - claims,
      goal: { atMost: 0, required: true },
    },
    {
      ...row,
      measure: 'most requests at a time while snapshots are taken',
      unit: 'requests',
      plugin: (await rig.counts()).mostAtOnce,
      goal: { atMost: 32, required: true },
    },
  ];
}

/** Measures what schedules and their snapshots cost. */
export async function measureSnapshots(options: Options): Promise<Result[]> {
  const { apps } = options;
  const size = { apps, consulApps: 0 };
  const { disabled, none, taken } = await Rig.with(
    { ...size, snapshotsPerApp: 0 },
    options,
    async rig => ({
      disabled: await withLiveBackend(rig, it => observe(rig, it), {
        enabled: false,
      }),
      ...(await withLiveBackend(rig, async backend => ({
        none: await observe(rig, backend),
        taken: await withLiveBackend(rig, () => takeAll(rig), {
          replicaOf: backend,
        }),
      }))),
    }),
  );
  const many = await Rig.with(
    { ...size, snapshotsPerApp: SNAPSHOTS_PER_APP },
    options,
    rig => withLiveBackend(rig, it => observe(rig, it)),
  );
  const row = { id: ID, size: counted(apps * SNAPSHOTS_PER_APP, 'snapshot') };
  return [
    ...taken,
    {
      id: ID,
      size: `${counted(apps, 'StatefulSet')}, no schedule`,
      measure: 'requests added by enabling snapshots',
      unit: 'requests',
      plugin: none.requests - disabled.requests,
      // A slower start sees a few more periodic checks of the watches.
      goal: { atMost: 5, required: true },
    },
    {
      ...row,
      measure: "time of the fleet's list, relative to no snapshots",
      unit: '×',
      plugin: many.listMs / none.listMs,
      goal: { atMost: 1.5 },
    },
    {
      ...row,
      measure: 'heap added by the snapshots',
      unit: 'MB',
      plugin: many.heap - none.heap,
    },
  ];
}
