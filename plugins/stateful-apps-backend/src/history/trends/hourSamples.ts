import {
  HEALTH_STATES,
  HealthState,
} from '@stateful-apps/backstage-plugin-common';
import { STATE_LETTERS } from '@stateful-apps/backstage-plugin-common/internal';

export const HOUR_MS = 3_600_000;
/** The resolution of the lanes. */
export const SLOT_MS = 10_000;
/** The resolution of the series. Healthy apps are probed once a minute. */
export const MINUTE_MS = 60_000;

/** The letter of a slot that was not observed. */
export const GAP = '.';
/** The key of the app's own lane. The key of a replica's lane is its ordinal. */
export const APP_LANE = 'app';

/** Limits for one app and hour: the app with 100 replicas, their lag, the write rate and 100 volumes. */
const MAX_LANES = 101;
const MAX_SERIES = 201;

export type MetricName = 'replicationLag' | 'writeRate' | 'volumeUsage';

/**
 * One hour of one app, as it is stored. Every write keeps the worst state and the
 * highest value, so hours can be merged in any order and any number of times.
 */
export interface HourSamples {
  /** For each slot, `GAP` or a letter of `STATE_LETTERS`, in upper case for the Raft leader. */
  lanes: Record<string, string>;
  /** For each minute, the highest value. The key is `<metric>/<series name>`. */
  series: Record<string, Array<number | null>>;
}

const BEST_FIRST = HEALTH_STATES.map(state => STATE_LETTERS[state]).join('');

export function emptyHour(): HourSamples {
  return { lanes: {}, series: {} };
}

export function hourOf(ms: number): number {
  return Math.floor(ms / HOUR_MS);
}

export function encodeSlot(state: HealthState, isLeader = false): string {
  const letter = STATE_LETTERS[state];
  return isLeader ? letter.toUpperCase() : letter;
}

/** Returns `undefined` for a gap. */
export function decodeSlot(
  letter: string,
): { state: HealthState; isLeader: boolean } | undefined {
  const lower = letter.toLowerCase();
  const state = HEALTH_STATES[BEST_FIRST.indexOf(lower)];
  return state && { state, isLeader: letter !== lower };
}

/** The worse of two states, as the leader if either was. An observation replaces a gap. */
export function mergeSlots(a = GAP, b = GAP): string {
  if (a === b || b === GAP) return a;
  if (a === GAP) return b;
  const [left, right] = [a.toLowerCase(), b.toLowerCase()];
  const worse =
    BEST_FIRST.indexOf(left) > BEST_FIRST.indexOf(right) ? left : right;
  return a === left && b === right ? worse : worse.toUpperCase();
}

export function addState(
  { lanes }: HourSamples,
  key: string,
  ms: number,
  letter: string,
): void {
  if (!hasRoom(lanes, key, MAX_LANES)) return;
  const slot = Math.floor((ms % HOUR_MS) / SLOT_MS);
  const lane = (lanes[key] ?? '').padEnd(slot, GAP);
  lanes[key] =
    lane.slice(0, slot) + mergeSlots(lane[slot], letter) + lane.slice(slot + 1);
}

export function addValue(
  { series }: HourSamples,
  key: string,
  ms: number,
  value: number,
): void {
  if (!hasRoom(series, key, MAX_SERIES)) return;
  const minute = Math.floor((ms % HOUR_MS) / MINUTE_MS);
  series[key] ??= Array(HOUR_MS / MINUTE_MS).fill(null);
  series[key][minute] = Math.max(series[key][minute] ?? value, value);
}

/** Adds the samples of `source` to `target`, and returns `target`. */
export function mergeHour(
  target: HourSamples,
  source: HourSamples,
): HourSamples {
  for (const [key, lane] of Object.entries(source.lanes)) {
    if (!hasRoom(target.lanes, key, MAX_LANES)) continue;
    const known = target.lanes[key] ?? '';
    // Usually the lane only grew since the last merge.
    if (lane.startsWith(known)) {
      target.lanes[key] = lane;
      continue;
    }
    const length = Math.max(known.length, lane.length);
    target.lanes[key] = Array.from({ length }, (_, slot) =>
      mergeSlots(known[slot], lane[slot]),
    ).join('');
  }
  for (const [key, values] of Object.entries(source.series)) {
    values.forEach((value, minute) => {
      if (value !== null) addValue(target, key, minute * MINUTE_MS, value);
    });
  }
  return target;
}

function hasRoom(record: object, key: string, max: number): boolean {
  return key in record || Object.keys(record).length < max;
}
