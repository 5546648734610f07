import { ConfigReader, readDurationFromConfig } from '@backstage/config';
import { durationToMilliseconds, JsonValue } from '@backstage/types';

/**
 * The milliseconds of a duration as Backstage reads it: `6h`, `30 min`, `PT6H`
 * or `{ hours: 6 }`. `undefined` for anything else, and for `6M`, which
 * Backstage reads as minutes although it can mean months.
 *
 * @internal
 */
export function parseDuration(value: JsonValue): number | undefined {
  if (typeof value === 'string' && /^[^P]*M$/.test(value.trim()))
    return undefined;
  try {
    const config = new ConfigReader({ value });
    return durationToMilliseconds(
      readDurationFromConfig(config, { key: 'value' }),
    );
  } catch {
    return undefined;
  }
}
