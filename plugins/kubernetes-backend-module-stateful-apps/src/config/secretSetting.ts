import { Config } from '@backstage/config';
import { toError } from '@backstage/errors';
import {
  isCredentialContent,
  parseCredential,
} from '@stateful-apps/backstage-plugin-common/internal';
import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { isUtf8 } from 'node:buffer';
import { createPrivateKey, X509Certificate } from 'node:crypto';
import { readFile } from 'node:fs/promises';

/** A token, certificate or key that is configured inline or as a file. */
export interface TextSetting {
  /** The config path, for error messages. */
  at: string;
  /** The config key, which selects how the text is parsed. Absent for text that nobody typed. */
  key?: string;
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
  return text || file ? { at, key, text, file } : undefined;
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

/** The text as it was meant; a file is read each time. Throws `unreadable`, without the value. */
export async function resolveTextSetting(
  setting: TextSetting,
): Promise<string> {
  const { at, key } = setting;
  const typed = setting.text?.trim() || (await readSettingFile(setting));
  if (!key) return typed;
  const { text, mistake } = parseCredential(key, typed);
  if (text && isIntact(key, text)) return text;
  const subject = setting.text ? key : `The content of ${key}File`;
  const problem = text
    ? 'is damaged or encrypted. Set a whole, unencrypted PEM text.'
    : mistake;
  throw new GatewayError('unreadable', `${subject} of ${at} ${problem}`);
}

/** TLS would silently ignore a damaged CA. */
function isIntact(key: string, text: string): boolean {
  try {
    if (key === 'key') createPrivateKey(text);
    if (key === 'ca' || key === 'cert')
      text.split(/^(?=-----BEGIN)/m).map(it => new X509Certificate(it));
    return true;
  } catch {
    return false;
  }
}

async function readSettingFile({
  at,
  key,
  file = '',
}: TextSetting): Promise<string> {
  let content: Buffer;
  try {
    content = await readFile(file);
  } catch (error) {
    // The system's message would quote the secret.
    if (isCredentialContent(file)) {
      throw new GatewayError(
        'unreadable',
        `${key}File of ${at} must be a path, but has a file's content. To give the content, set ${key} instead.`,
      );
    }
    throw new GatewayError(
      'unreadable',
      `Cannot read a file configured in ${at}: ${toError(error).message}.`,
      { cause: error },
    );
  }
  const isDer = (key === 'ca' || key === 'cert') && !isUtf8(content);
  const text = content.toString(isDer ? 'base64' : 'utf8').trim();
  if (text) return text;
  throw new GatewayError(
    'unreadable',
    `The file ${file} configured in ${at} is empty.`,
  );
}
