import { toError } from '@backstage/errors';
import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { readFile } from 'node:fs/promises';
import { TextSetting } from '../clusters/TextSetting';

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
      `A file of ${at} cannot be read: ${toError(error).message}.`,
      { cause: error },
    );
  }
  const read = content.trim();
  if (read) return read;
  throw new GatewayError('unreadable', `The file ${file} of ${at} is empty.`);
}
