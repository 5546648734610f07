import { Config, readDurationFromConfig } from '@backstage/config';
import { durationToMilliseconds } from '@backstage/types';
import { parseDuration } from '@stateful-apps/backstage-plugin-common/internal';

const MINUTE_MS = 60_000;
const DAY_MS = 24 * 60 * MINUTE_MS;
const MAX_LENGTH = 100;

/** The settings below `statefulApps` that are durations. */
const SETTINGS = {
  'history.retention': { defaultMs: 30 * DAY_MS, example: '180d' },
  'notifications.delay': { defaultMs: MINUTE_MS, example: '5m' },
  'ownership.gracePeriod': { defaultMs: 10 * MINUTE_MS, example: '10m' },
};

type Name = keyof typeof SETTINGS;

/**
 * Reads what Backstage reads, and also spellings such as `1h30m` or `6 months`.
 * The `warning` is for a value that was probably meant differently.
 *
 * @throws Error that names the setting, if its value is no duration.
 */
export function readDuration(
  config: Config,
  name: Name,
): { ms: number; warning?: string } {
  const key = `statefulApps.${name}`;
  const { defaultMs, example } = SETTINGS[name];
  const value = config.getOptional(key);
  if (value === undefined) return { ms: defaultMs };
  const shown = `${key} is ${JSON.stringify(value).slice(0, MAX_LENGTH)}`;
  const text = typeof value === 'object' ? '' : String(value).trim();
  const typed =
    text.length <= MAX_LENGTH
      ? parseDuration(text === '0' ? '0s' : text, { isRough: true })
      : undefined;
  const ms = readAsBackstage(config, key) ?? typed?.ms;
  if (ms === undefined) {
    throw new Error(
      `${shown}, which is not a duration. Use a number with a unit, such as ${example}.`,
    );
  }
  const isRetention = name === 'history.retention';
  const problem =
    (typed?.ambiguity && `ambiguous: ${typed.ambiguity}`) ||
    (isRetention &&
      ms < DAY_MS &&
      `less than one day. Use a value such as ${example}.`) ||
    (ms < 0 && `negative. Use a value such as ${example}.`);
  if (!problem) return { ms };
  const effect = isRetention ? ' No history expires until then.' : '';
  return { ms, warning: `${shown}, which is ${problem}${effect}` };
}

/** The warnings of all durations, for the log and the setup check. */
export function durationWarnings(config: Config): string[] {
  return (Object.keys(SETTINGS) as Name[]).flatMap(name => {
    try {
      return readDuration(config, name).warning ?? [];
    } catch (error) {
      // The backend still starts if the setting's feature is disabled.
      return (error as Error).message;
    }
  });
}

function readAsBackstage(config: Config, key: string): number | undefined {
  try {
    return durationToMilliseconds(readDurationFromConfig(config, { key }));
  } catch {
    return undefined;
  }
}
