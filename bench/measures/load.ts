import { setTimeout as sleep } from 'node:timers/promises';
import { gzipSync } from 'node:zlib';
import { appPath, fetchText, openViewer } from '../backend/clients';
import { counted, Goal, Result } from '../results/Result';
import { Backend, Rig } from '../Rig';
import { baselineCores, baselineTraffic, withBaseline } from './baseline';

/** Watches are renewed at most this often, which is longer than the window. */
const SHORTEST_WATCH_MINUTES = 5;
/** New apps are probed more often at first. */
const SETTLE_MS = 25_000;

/** The Kubernetes plugin's figures for the rows of `measureLoad`. */
export interface BaselineLoad {
  /** Per minute, by number of viewers. */
  traffic: Map<number, { requests: number; bytes: number }>;
  firstPaint: string;
  /** With the first number of viewers. */
  cores: number;
  heap: number;
}

export async function measureBaselineLoad(rig: Rig): Promise<BaselineLoad> {
  const { viewers } = rig.options;
  return withBaseline(rig, async (backend, firstPaint) => {
    const traffic: BaselineLoad['traffic'] = new Map();
    for (const count of viewers) {
      traffic.set(count, await baselineTraffic(rig, backend, count));
    }
    const cores = await baselineCores(rig, backend, viewers[0]);
    const heap = await backend.heapMegabytes();
    return { traffic, firstPaint, cores, heap };
  });
}

/** Observes the steady state in real time, once for each number of viewers. */
export async function measureLoad(
  rig: Rig,
  backend: Backend,
  baseline: BaselineLoad,
): Promise<Result[]> {
  const { viewers, windowSeconds, apps, consulApps } = rig.options;
  const results: Result[] = [];
  await sleep(SETTLE_MS);
  for (const count of viewers) {
    const open = await Promise.all(
      rig.tokens.slice(0, count).map(token => openViewer(backend.url, token)),
    );
    await rig.resetCounts();
    const cores = await backend.profile(`load-${count}`, () =>
      backend.coresDuring(() => sleep(windowSeconds * 1000)),
    );
    results.push(...(await trafficRows(rig, count, baseline)));
    for (const close of open) close();
    if (count !== viewers[0]) continue;
    results.push({
      id: 'B7',
      measure: 'CPU, all apps healthy',
      size: `${counted(apps, 'StatefulSet')}, ${consulApps} of them Consul`,
      unit: 'cores',
      baseline: baseline.cores,
      isUnlike: true,
      plugin: cores,
    });
  }
  return [...results, ...(await payloadRows(rig, backend, baseline))];
}

async function trafficRows(
  rig: Rig,
  viewers: number,
  baseline: BaselineLoad,
): Promise<Result[]> {
  const counts = await rig.counts();
  const perMinute = 60 / rig.options.windowSeconds;
  const objectRequests =
    counts.objectRequests * perMinute +
    counts.openWatches / SHORTEST_WATCH_MINUTES;
  const allRequests = objectRequests + counts.probeRequests * perMinute;
  const theirs = baseline.traffic.get(viewers)!;
  const size = counted(viewers, 'viewer');
  const requests = { id: 'B1', size, unit: '1/min', baseline: theirs.requests };
  const bytes = { id: 'B3', size, unit: 'B/min', baseline: theirs.bytes };
  return [
    {
      ...requests,
      measure: 'API server requests, with member probes',
      plugin: allRequests,
      goal: { ratioAtLeast: 1 },
    },
    {
      ...requests,
      measure: 'lists and watches only',
      plugin: objectRequests,
      goal: objectRequestGoal(viewers),
    },
    {
      ...bytes,
      measure: 'API server bytes, with member probes',
      plugin: counts.bytes * perMinute,
      goal: { ratioAtLeast: 1 },
    },
    {
      ...bytes,
      measure: 'lists and watches only',
      plugin: (counts.bytes - counts.probeBytes) * perMinute,
      goal: viewers >= 10 ? { ratioAtLeast: 100 } : undefined,
    },
  ];
}

function objectRequestGoal(viewers: number): Goal {
  if (viewers >= 100) return { ratioAtLeast: 900, required: true };
  if (viewers >= 10) return { ratioAtLeast: 100, required: true };
  return { atMost: 10, required: true };
}

async function payloadRows(
  { tokens: [token] }: Rig,
  { url }: Backend,
  baseline: BaselineLoad,
): Promise<Result[]> {
  const view = await fetchText(`${url}${appPath()}`, token);
  const page = await fetchText(`${url}/api/stateful-apps/apps?limit=50`, token);
  const rows = counted(JSON.parse(page).items.length, 'row');
  const tab = { id: 'B4', size: '3 pods', unit: 'B' };
  const fleet = { id: 'B4', size: rows, unit: 'B' };
  return [
    {
      ...tab,
      measure: 'entity tab, first paint',
      baseline: Buffer.byteLength(baseline.firstPaint),
      plugin: Buffer.byteLength(view),
      goal: { atMost: 6000, required: true },
    },
    {
      ...tab,
      measure: 'entity tab, first paint, gzip',
      baseline: gzipSync(baseline.firstPaint).length,
      plugin: gzipSync(view).length,
      goal: { atMost: 2000, required: true },
    },
    {
      ...fleet,
      measure: 'fleet, first page',
      plugin: Buffer.byteLength(page),
      goal: { atMost: 20_000, required: true },
    },
    {
      ...fleet,
      measure: 'fleet, first page, gzip',
      plugin: gzipSync(page).length,
    },
  ];
}
