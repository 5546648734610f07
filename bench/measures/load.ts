import { setTimeout as sleep } from 'node:timers/promises';
import { gzipSync } from 'node:zlib';
import {
  appPath,
  fetchText,
  openViewer,
  refreshKubernetesTab,
} from '../backend/clients';
import { TrafficCounts } from '../fakeApi/Traffic';
import { counted, Result } from '../results/Result';
import { Backend, Rig } from '../Rig';
import { untilReady } from '../untilReady';

/** Watches are renewed at most this often, which is longer than the window. */
const SHORTEST_WATCH_MINUTES = 5;
/** New apps are probed more often at first. */
const SETTLE_MS = 25_000;
/** The Kubernetes plugin's tab refreshes this often. */
const REFRESH_SECONDS = 10;

/** API server traffic per minute. */
export interface TrafficRate {
  requests: number;
  bytes: number;
  /** Without member probes. */
  objectRequests: number;
  objectBytes: number;
}

export function perMinute(counts: TrafficCounts, seconds: number): TrafficRate {
  const factor = 60 / seconds;
  const objectRequests =
    counts.objectRequests * factor +
    counts.openWatches / SHORTEST_WATCH_MINUTES;
  return {
    requests: objectRequests + counts.probeRequests * factor,
    bytes: counts.bytes * factor,
    objectRequests,
    objectBytes: (counts.bytes - counts.probeBytes) * factor,
  };
}

/** The Kubernetes plugin's figures for the rows of `measureLoad`. */
export interface BaselineLoad {
  traffic: TrafficRate;
  firstPaint: string;
  heap: number;
}

/** Refreshes share nothing, so one stands for all. */
export function measureBaselineLoad(rig: Rig): Promise<BaselineLoad> {
  return rig.withBackend('baseline', async backend => {
    const refresh = () => refreshKubernetesTab(backend.url, rig.tokens[0]);
    const firstPaint = await untilReady(60_000, refresh);
    await rig.resetCounts();
    await refresh();
    const traffic = perMinute(await rig.counts(), REFRESH_SECONDS);
    return { traffic, firstPaint, heap: await backend.heapMegabytes() };
  });
}

/** Observes the steady state in real time, with one app's stream open. */
export async function measureLoad(
  rig: Rig,
  backend: Backend,
  baseline: BaselineLoad,
): Promise<Result[]> {
  const { windowSeconds, apps, consulApps } = rig.options;
  await sleep(SETTLE_MS);
  const close = await openViewer(backend.url, rig.tokens[0]);
  await rig.resetCounts();
  const cores = await backend.profile('load', () =>
    backend.coresDuring(() => sleep(windowSeconds * 1000)),
  );
  const traffic = perMinute(await rig.counts(), windowSeconds);
  close();
  return [
    ...trafficRows(traffic, baseline.traffic),
    {
      id: 'B7',
      measure: 'CPU, all apps healthy',
      size: `${counted(apps, 'StatefulSet')}, ${consulApps} of them Consul`,
      unit: 'cores',
      plugin: cores,
    },
    ...(await payloadRows(rig, backend, baseline)),
  ];
}

function trafficRows(ours: TrafficRate, theirs: TrafficRate): Result[] {
  const size = counted(1, 'viewer');
  const requests = { id: 'B1', size, unit: '1/min', baseline: theirs.requests };
  const bytes = { id: 'B3', size, unit: 'B/min', baseline: theirs.bytes };
  return [
    {
      ...requests,
      measure: 'API server requests, with member probes',
      plugin: ours.requests,
      goal: { ratioAtLeast: 1 },
    },
    {
      ...requests,
      measure: 'lists and watches only',
      plugin: ours.objectRequests,
      goal: { atMost: 10, required: true },
    },
    {
      ...bytes,
      measure: 'API server bytes, with member probes',
      plugin: ours.bytes,
      goal: { ratioAtLeast: 1 },
    },
    { ...bytes, measure: 'lists and watches only', plugin: ours.objectBytes },
  ];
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
      // Each row has the sentence of its protection, and rows mostly share it.
      goal: { atMost: 2000, required: true },
    },
  ];
}
