import {
  AppRef,
  BackupRun,
  StateLane,
  StateSpan,
  TimelineEntry,
  TrendEvent,
  TrendMetric,
  TrendRange,
  TrendsView,
} from '@stateful-apps/backstage-plugin-common';
import {
  TREND_RANGE_MS,
  withoutStoredOutput,
} from '@stateful-apps/backstage-plugin-common/internal';
import {
  APP_LANE,
  decodeSlot,
  GAP,
  HOUR_MS,
  HourSamples,
  mergeSlots,
  MetricName,
  MINUTE_MS,
  SLOT_MS,
} from './hourSamples';

const STEP_MS: Record<TrendRange, number> = {
  '1h': MINUTE_MS,
  '24h': 10 * MINUTE_MS,
  '7d': HOUR_MS,
};
const MAX_SPANS = 200;
/** More lines cannot be told apart in a small chart. */
const MAX_SERIES = 5;

const BY_NAME = new Intl.Collator('en', { numeric: true });

interface Window {
  hours: ReadonlyMap<number, HourSamples>;
  from: number;
  now: number;
  stepMs: number;
}

/** Consecutive slots with the same letter. `to` is exclusive. */
interface Run {
  from: number;
  to: number;
  letter: string;
}

/** The start of a range that ends now. It is a whole step, so that values do not shift between requests. */
export function rangeStart(range: TrendRange, now: number): number {
  const start = now - TREND_RANGE_MS[range];
  return start - (start % STEP_MS[range]);
}

/** Builds the response from what was recorded. `backups` are the finished runs in the range, newest first. */
export function trendsView(
  ref: AppRef,
  range: TrendRange,
  now: number,
  recorded: {
    hours: ReadonlyMap<number, HourSamples>;
    timeline: readonly TimelineEntry[];
    backups: readonly BackupRun[];
  },
): TrendsView {
  const { hours, timeline, backups } = recorded;
  const from = rangeStart(range, now);
  const window: Window = { hours, from, now, stepMs: STEP_MS[range] };
  return {
    range,
    from: new Date(from).toISOString(),
    asOf: new Date(now).toISOString(),
    stepMs: window.stepMs,
    lanes: lanesIn(window),
    events: [...timeline.flatMap(toEvents), ...backupEvents(window, backups)]
      .filter(({ at }) => Date.parse(at) >= from)
      .sort((a, b) => Date.parse(a.at) - Date.parse(b.at)),
    replicationLag: metricIn(window, 'replicationLag'),
    writeRate: metricIn(window, 'writeRate'),
    volumeUsage: metricIn(window, 'volumeUsage'),
    backupSize: backupSize(window, ref.name, backups),
  };
}

function toEvents(entry: TimelineEntry): TrendEvent[] {
  const { at, lane, reason, ordinal, sentence: message } = entry;
  if (reason === 'PodReplaced') {
    return [{ at, type: 'replacement', ordinal, message }];
  }
  const isRepair = lane === 'action' && reason.startsWith('Repair');
  return isRepair ? [withoutStoredOutput({ at, type: 'repair', message })] : [];
}

function stepOf({ from, stepMs }: Window, ms: number): number {
  return Math.floor((ms - from) / stepMs);
}

function noValues(window: Window): Array<number | null> {
  return Array(stepOf(window, window.now) + 1).fill(null);
}

/** The latest success and the latest failure of each step. */
function backupEvents(
  window: Window,
  runs: readonly BackupRun[],
): TrendEvent[] {
  const events = new Map<string, TrendEvent>();
  for (const { startedAt: at, state } of runs) {
    const type = state === 'failed' ? 'backup-failed' : 'backup';
    const key = `${type} ${stepOf(window, Date.parse(at))}`;
    if (!events.has(key)) events.set(key, { at, type });
  }
  return [...events.values()];
}

function backupSize(
  window: Window,
  name: string,
  runs: readonly BackupRun[],
): TrendMetric {
  const values = noValues(window);
  for (const { startedAt, bytes } of runs) {
    const step = stepOf(window, Date.parse(startedAt));
    if (bytes === undefined || !(step in values)) continue;
    values[step] = Math.max(values[step] ?? 0, bytes);
  }
  const series = values.some(value => value !== null) ? [{ name, values }] : [];
  return { series, total: series.length };
}

function lanesIn(window: Window): StateLane[] {
  const keys = new Set(
    [...window.hours.values()].flatMap(({ lanes }) => Object.keys(lanes)),
  );
  keys.delete(APP_LANE);
  const replicas = [...keys]
    .map(key => ({ ordinal: Number(key), spans: spansIn(window, key) }))
    .filter(({ spans }) => spans.length > 0)
    .sort((a, b) => a.ordinal - b.ordinal);
  return [{ spans: spansIn(window, APP_LANE) }, ...replicas];
}

function spansIn({ hours, from, now }: Window, key: string): StateSpan[] {
  let slots = '';
  for (let hour = Math.floor(from / HOUR_MS); hour * HOUR_MS <= now; hour++) {
    slots += (hours.get(hour)?.lanes[key] ?? '').padEnd(HOUR_MS / SLOT_MS, GAP);
  }
  const first = (from % HOUR_MS) / SLOT_MS;
  const exact = runsOf(slots.slice(first, first + (now - from) / SLOT_MS + 1));
  let runs = exact;
  for (let size = 2; runs.length > MAX_SPANS; size *= 2) {
    runs = coarsen(exact, size);
  }
  const timeOf = (slot: number) =>
    new Date(Math.min(now, from + slot * SLOT_MS)).toISOString();
  return runs.flatMap((run): StateSpan[] => {
    const slot = decodeSlot(run.letter);
    if (!slot) return [];
    const span = { from: timeOf(run.from), to: timeOf(run.to) };
    return [
      { ...span, state: slot.state, ...(slot.isLeader && { isLeader: true }) },
    ];
  });
}

function runsOf(letters: ArrayLike<string>, size = 1): Run[] {
  const runs: Run[] = [];
  let start = 0;
  for (let end = 1; end <= letters.length; end++) {
    if (end < letters.length && letters[end] === letters[start]) continue;
    runs.push({ from: start * size, to: end * size, letter: letters[start] });
    start = end;
  }
  return runs;
}

/** Gives each `size` slots their worst state. They are healthy only if every slot was observed. */
function coarsen(runs: Run[], size: number): Run[] {
  const letters: string[] = [];
  const incomplete = new Set<number>();
  for (const { from, to, letter } of runs) {
    for (let index = Math.floor(from / size); index * size < to; index++) {
      letters[index] = mergeSlots(letters[index], letter);
      if (letter === GAP) incomplete.add(index);
    }
  }
  for (const index of incomplete) {
    if (decodeSlot(letters[index])?.state === 'healthy') letters[index] = GAP;
  }
  return runsOf(letters, size);
}

function metricIn(window: Window, metric: MetricName): TrendMetric {
  const { hours, from, now } = window;
  const prefix = `${metric}/`;
  const byName = new Map<string, Array<number | null>>();
  for (const [hour, { series }] of hours) {
    for (const [key, minutes] of Object.entries(series)) {
      if (!key.startsWith(prefix)) continue;
      const name = key.slice(prefix.length);
      const values = byName.get(name) ?? noValues(window);
      minutes.forEach((value, minute) => {
        const at = hour * HOUR_MS + minute * MINUTE_MS;
        if (value === null || at < from || at > now) return;
        const step = stepOf(window, at);
        values[step] = Math.max(values[step] ?? value, value);
      });
      if (values.some(value => value !== null)) byName.set(name, values);
    }
  }
  const peak = (values: Array<number | null>) =>
    Math.max(...values.map(value => value ?? 0));
  const series = [...byName]
    .sort(([a, x], [b, y]) => peak(y) - peak(x) || BY_NAME.compare(a, b))
    .slice(0, MAX_SERIES)
    .sort(([a], [b]) => BY_NAME.compare(a, b))
    .map(([name, values]) => ({ name, values }));
  return { series, total: byName.size };
}
