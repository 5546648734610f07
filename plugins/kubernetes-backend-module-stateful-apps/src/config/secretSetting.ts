import { Config } from '@backstage/config';
import { toError } from '@backstage/errors';
import {
  isCredentialContent,
  parseToken,
} from '@stateful-apps/backstage-plugin-common/internal';
import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { readFile } from 'node:fs/promises';
import { readPem } from './readPem';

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

/** The token or PEM text; a file is read each time. Throws `unreadable`, without the value. */
export async function resolveTextSetting(
  setting: TextSetting,
): Promise<string> {
  const { at, key } = setting;
  const inline = setting.text?.trim();
  const content = inline ? Buffer.from(inline) : await readSettingFile(setting);
  const text = content.toString().trim();
  if (!key) return text;
  const refuse = (problem?: string): never => {
    const subject = inline ? key : `The content of ${key}File`;
    throw new GatewayError('unreadable', `${subject} of ${at} ${problem}`);
  };
  if (/token$/i.test(key)) {
    const token = parseToken(key, text);
    return token.text ?? refuse(token.mistake);
  }
  const type = key === 'key' ? 'PRIVATE KEY' : 'CERTIFICATE';
  return (
    readPem(type, content) ??
    refuse(
      `is damaged, encrypted or no ${type.toLowerCase()}. Set the whole, unencrypted PEM text from "-----BEGIN" to "-----END".`,
    )
  );
}

async function readSettingFile({
  at,
  key,
  file = '',
}: TextSetting): Promise<Buffer> {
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
  if (content.toString().trim()) return content;
  throw new GatewayError(
    'unreadable',
    `The file ${file} configured in ${at} is empty.`,
  );
}
