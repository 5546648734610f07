import { Config } from '@backstage/config';
import { TextSetting } from './TextSetting';

/** Reads `key` or `keyFile`; undefined if there is neither. Throws if there are both. */
export function readTextSetting(
  config: Config | undefined,
  key: string,
  at: string,
): TextSetting | undefined {
  const text = readText(config, key);
  const file = readText(config, `${key}File`);
  if (text && file) {
    throw new Error(`${at} has both ${key} and ${key}File; keep one`);
  }
  return text || file ? { at, text, file } : undefined;
}

/** A blank value counts as absent; `findConfigProblems` reports it. */
function readText(config: Config | undefined, key: string): string | undefined {
  if (config?.getOptional(key) === '') return undefined;
  return config?.getOptionalString(key)?.trim() || undefined;
}
