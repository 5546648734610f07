import { Config } from '@backstage/config';
import { toError } from '@backstage/errors';
import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { readFile } from 'node:fs/promises';

/** A token, certificate or key that is configured inline or as a file. */
export interface TextSetting {
  /** The config path, for error messages. */
  at: string;
  text?: string;
  file?: string;
}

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

/** A ServiceAccount's token: `serviceAccountToken` or `serviceAccountTokenFile`. Throws if there are both. */
export function readTokenSetting(
  config: Config | undefined,
  at: string,
): TextSetting | undefined {
  return readTextSetting(config, 'serviceAccountToken', at);
}

/** The text itself; a file is read each time. Throws `unreadable`. */
export async function resolveTextSetting({
  at,
  text,
  file = '',
}: TextSetting): Promise<string> {
  if (text) return text.trim();
  let content: string;
  try {
    content = await readFile(file, 'utf8');
  } catch (error) {
    throw new GatewayError(
      'unreadable',
      `Cannot read a file configured in ${at}: ${toError(error).message}.`,
      { cause: error },
    );
  }
  const read = content.trim();
  if (read) return read;
  throw new GatewayError(
    'unreadable',
    `The file ${file} configured in ${at} is empty.`,
  );
}
