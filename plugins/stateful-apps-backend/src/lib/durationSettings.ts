import { Config } from '@backstage/config';
import { parseDuration } from '@stateful-apps/backstage-plugin-common/internal';

const MINUTE_MS = 60_000;
const DAY_MS = 24 * 60 * MINUTE_MS;

/** The settings below `statefulApps` that are durations. */
const SETTINGS = {
  'history.retention': { defaultMs: 30 * DAY_MS, minDays: 1, example: '180d' },
  'notifications.delay': { defaultMs: MINUTE_MS, minDays: 0, example: '5m' },
  'ownership.gracePeriod': {
    defaultMs: 10 * MINUTE_MS,
    minDays: 0,
    example: '10m',
  },
};

/**
 * A duration in milliseconds.
 *
 * @throws Error that names the setting, if its value is no duration or too short.
 */
export function readDuration(
  config: Config,
  name: keyof typeof SETTINGS,
): number {
  const key = `statefulApps.${name}`;
  const { defaultMs, minDays, example } = SETTINGS[name];
  const value = config.getOptional(key);
  const ms = value === undefined ? defaultMs : parseDuration(value);
  if (ms !== undefined && ms >= minDays * DAY_MS) return ms;
  const problem = ms === undefined ? 'not a duration' : `less than ${minDays}d`;
  throw new Error(
    `${key} is ${JSON.stringify(value).slice(0, 100)}, which is ${problem}. Use one number with a unit (s, m, h or d), such as ${example}.`,
  );
}
