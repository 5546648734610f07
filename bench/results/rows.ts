import { IncumbentMeasures } from '../measures/incumbent';
import { OurMeasures } from '../measures/ours';
import { percentile } from './percentile';
import { Goal, Result } from './Result';

const MEGABYTE = 1e6;
/** Raw and compressed bytes of what a page needs first. */
const PAINT_RAW = 6000;
const PAINT_GZIP = 1500;
const FLEET_RAW = 10_000;
/** How many times as much plugin-kubernetes' tab needs at least, as it is by default: with pod metrics. */
const PAINT_RATIO = 8;
/** Seconds until there is something to look at. */
const FIRST_APPS = 2;
/** Milliseconds that a cold start may make a request wait. */
const BLOCKED = 50;
/** How many times as long as parsing alone a cold start may take. */
const COLD_START = 2.5;
/** Megabytes for each thousand StatefulSets. */
const HEAP = 25;

/** The measured figures with their goals. */
export function rowsOf(
  incumbent: IncumbentMeasures,
  withMetrics: IncumbentMeasures,
  ours: OurMeasures,
  cluster: { apps: number; consulApps: number },
): Result[] {
  const results: Result[] = [];
  for (const [viewers, cost] of ours.byViewers) {
    const size = viewers === 1 ? '1 viewer' : `${viewers} viewers`;
    const theirs = incumbent.byViewers.get(viewers);
    results.push(
      {
        id: 'B1',
        measure: 'API server requests',
        size,
        unit: '1/min',
        incumbent: theirs?.requestsAMinute,
        ours: cost.requestsAMinute,
        goal: requestGoal(viewers),
      },
      {
        id: 'B1',
        measure: 'as above, baseline with pod metrics',
        size,
        unit: '1/min',
        incumbent: withMetrics.byViewers.get(viewers)?.requestsAMinute,
        ours: cost.requestsAMinute,
      },
      {
        id: 'B1',
        measure: 'Consul health queries',
        size: `${size}, ${cluster.consulApps} Consul clusters`,
        unit: '1/min',
        ours: cost.probesAMinute,
      },
      {
        id: 'B3',
        measure: 'API server bytes, objects only',
        size,
        unit: 'B/min',
        incumbent: theirs?.bytesAMinute,
        ours: cost.bytesAMinute,
        goal: viewers >= 10 ? { kind: 'ratio', atLeast: 100 } : undefined,
      },
      {
        id: 'B3',
        measure: 'API server bytes, with health queries',
        size,
        unit: 'B/min',
        incumbent: theirs?.bytesAMinute,
        ours: cost.bytesAMinute + cost.probeBytesAMinute,
      },
    );
  }
  results.push(
    ...paintRows(incumbent, withMetrics, ours),
    ...timeRows(incumbent, ours, cluster),
  );
  return results;
}

function requestGoal(viewers: number): Goal {
  if (viewers >= 100) return { kind: 'ratio', atLeast: 900 };
  if (viewers >= 10) return { kind: 'ratio', atLeast: 100 };
  return { kind: 'most', atMost: 10 };
}

function paintRows(
  incumbent: IncumbentMeasures,
  withMetrics: IncumbentMeasures,
  ours: OurMeasures,
): Result[] {
  const tab = { id: 'B4', size: '3 pods', unit: 'B' };
  const fleet = { id: 'B4', size: `${ours.fleetPage.rows} rows`, unit: 'B' };
  return [
    {
      ...tab,
      measure: 'entity tab, first paint',
      incumbent: incumbent.firstPaint.rawBytes,
      ours: ours.firstPaint.rawBytes,
      goal: { kind: 'most', atMost: PAINT_RAW },
    },
    {
      ...tab,
      measure: 'as above, baseline with pod metrics',
      incumbent: withMetrics.firstPaint.rawBytes,
      ours: ours.firstPaint.rawBytes,
      goal: { kind: 'ratio', atLeast: PAINT_RATIO },
    },
    {
      ...tab,
      measure: 'entity tab, first paint, gzip',
      incumbent: incumbent.firstPaint.gzipBytes,
      ours: ours.firstPaint.gzipBytes,
      goal: { kind: 'most', atMost: PAINT_GZIP },
    },
    {
      ...fleet,
      measure: 'fleet, first page',
      ours: ours.fleetPage.rawBytes,
      goal: { kind: 'most', atMost: FLEET_RAW },
    },
    {
      ...fleet,
      measure: 'fleet, first page, gzip',
      ours: ours.fleetPage.gzipBytes,
    },
  ];
}

function timeRows(
  incumbent: IncumbentMeasures,
  ours: OurMeasures,
  { apps, consulApps }: { apps: number; consulApps: number },
): Result[] {
  const size = `${apps} StatefulSets`;
  const { viewer, floor } = ours.changes;
  const { firstAppsSeconds, completeSeconds, blockedMs } = ours.coldStart;
  const change = (share: number, name: string, atMost: number): Result[] => [
    {
      id: 'B2',
      measure: `change to event stream, ${name}`,
      size,
      unit: 'ms',
      ours: percentile(viewer, share),
      goal: { kind: 'most', atMost },
    },
    {
      id: 'B2',
      measure: 'as above, raw watch client',
      size,
      unit: 'ms',
      ours: percentile(floor, share),
    },
  ];
  return [
    ...change(0.5, 'median', 100),
    ...change(0.99, 'p99', 300),
    {
      id: 'B5',
      measure: 'cold start to first apps',
      size,
      unit: 's',
      ours: firstAppsSeconds,
      goal: { kind: 'most', atMost: FIRST_APPS },
    },
    {
      id: 'B5',
      measure: 'cold start to all apps',
      size,
      unit: 's',
      ours: completeSeconds,
    },
    {
      id: 'B5',
      measure: 'parsing the same lists alone',
      size,
      unit: 's',
      ours: ours.parsingSeconds,
    },
    {
      id: 'B5',
      measure: 'cold start relative to parsing',
      size,
      unit: '×',
      ours: completeSeconds / ours.parsingSeconds,
      goal: { kind: 'most', atMost: COLD_START },
    },
    {
      id: 'B5',
      measure: 'event loop delay in cold start, p99',
      size,
      unit: 'ms',
      ours: blockedMs,
      goal: { kind: 'most', atMost: BLOCKED },
    },
    {
      id: 'B6',
      measure: 'backend heap after GC',
      size,
      unit: 'MB',
      incumbent: incumbent.heap / MEGABYTE,
      ours: ours.heap / MEGABYTE,
    },
    {
      id: 'B6',
      measure: 'heap added by the StatefulSets',
      size,
      unit: 'MB',
      ours: Math.max(0, ours.heap - ours.heapOfOneApp) / MEGABYTE,
      goal: { kind: 'most', atMost: HEAP * Math.ceil(apps / 1000) },
    },
    {
      id: 'B7',
      measure: 'steady-state CPU',
      size: `${size}, ${consulApps} of them Consul`,
      unit: 'cores',
      ours: ours.steadyCpu,
    },
  ];
}
