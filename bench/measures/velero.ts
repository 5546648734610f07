import { AppListView } from '@stateful-apps/backstage-plugin-common';
import { fetchText } from '../backend/clients';
import { Options } from '../options';
import { percentile } from '../results/percentile';
import { counted, Result } from '../results/Result';
import { Backend, Rig } from '../Rig';
import { untilReady } from '../untilReady';
import { coldStart, settledHeap } from './coldStart';

const BACKUPS = 30;
const CLAIMS_PER_APP = 3;
const REQUESTS = 101;
const TIMEOUT_MS = 3 * 60_000;

const list = (rig: Rig, backend: Backend, query = '') =>
  fetchText(`${backend.url}/api/stateful-apps/apps${query}`, rig.tokens[0]);

/** Waits until the first and the last apps are Protected by a Backup that started after `since`. */
function untilProtected(rig: Rig, backend: Backend, since = '') {
  const check = async () => {
    // A whole list would itself delay the event loop, so both ends stand for it.
    const ends: AppListView[] = [];
    for (const order of ['asc', 'desc'])
      ends.push(
        JSON.parse(await list(rig, backend, `?limit=20&order=${order}`)),
      );
    const late = ends
      .flatMap(it => it.items)
      .find(
        ({ protection: it }) =>
          it?.state !== 'protected' || (it.newestAt ?? '') < since,
      );
    if (late) throw new Error(`${late.id}: ${late.protection?.reason}`);
  };
  return untilReady(TIMEOUT_MS, check, 2_000);
}

async function observe(rig: Rig, backend: Backend) {
  const heap = await settledHeap(backend);
  const times: number[] = [];
  while (times.length < REQUESTS) {
    const start = performance.now();
    await list(rig, backend);
    times.push(performance.now() - start);
  }
  times.sort((a, b) => a - b);
  return { heap, listMs: percentile(times, 0.5) };
}

/** The longest delay of the event loop until the apps show a new Backup. */
async function delayOfBackup(rig: Rig, backend: Backend): Promise<number> {
  const since = new Date().toISOString();
  await backend.process.call('monitorDelay');
  await rig.takeVeleroBackup();
  await untilProtected(rig, backend, since);
  return backend.process.call('longestDelayMs');
}

/** Measures what Velero's records cost. */
export async function measureVelero(options: Options): Promise<Result[]> {
  const { apps } = options;
  const withBackend = <T>(
    veleroBackups: number | undefined,
    work: (rig: Rig, backend: Backend) => Promise<T>,
  ) =>
    Rig.with({ apps, consulApps: 0, veleroBackups }, options, rig =>
      rig.withBackend('plugin', async backend => {
        await coldStart(rig, backend);
        return work(rig, backend);
      }),
    );
  const none = await withBackend(undefined, observe);
  const many = await withBackend(BACKUPS, async (rig, backend) => {
    await untilProtected(rig, backend);
    return {
      ...(await observe(rig, backend)),
      delayMs: await delayOfBackup(rig, backend),
    };
  });
  const records = apps * CLAIMS_PER_APP * BACKUPS;
  const row = { id: 'B23', size: counted(records, 'record') };
  return [
    {
      ...row,
      measure: "time of the fleet's list, relative to no Velero",
      unit: '×',
      plugin: many.listMs / none.listMs,
      goal: { atMost: 1.5 },
    },
    {
      ...row,
      measure: 'heap added by Velero',
      unit: 'MB',
      plugin: many.heap - none.heap,
      goal: { atMost: 20, required: true },
    },
    {
      ...row,
      measure: 'longest event loop delay during a new Backup of all apps',
      unit: 'ms',
      plugin: many.delayMs,
      goal: { atMost: 100 },
    },
  ];
}
