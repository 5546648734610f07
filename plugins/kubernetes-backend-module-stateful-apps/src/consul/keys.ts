import {
  ContainerResult,
  KeyWrite,
} from '@stateful-apps/backstage-plugin-node';
import { changeOnce } from '../upstream/makeChange';
import { ConsulApi, ConsulRequest } from '../upstream/consul/ConsulApi';
import { toFailedResult } from '../upstream/consul/refusalOf';

/** Consul's default `txn_max_req_len`. It counts the JSON, in which base64 makes a value a third larger. */
const MAX_TRANSACTION_BYTES = 512 * 1024;

const DONE: ContainerResult = { exitCode: 0, stdout: '', stderr: '' };

/** Sets and deletes keys atomically. */
export async function writeKeys(
  api: ConsulApi,
  { keys, deletes }: { keys: KeyWrite[]; deletes: string[] },
): Promise<ContainerResult> {
  const operations = [
    // Flags are spliced in as text: a JavaScript number would round them.
    ...keys.map(
      ({ key, value, flags }) =>
        `{"KV":{"Verb":"set","Key":${JSON.stringify(
          key,
        )},"Value":"${value}","Flags":${flags}}}`,
    ),
    ...deletes.map(Key => JSON.stringify({ KV: { Verb: 'delete', Key } })),
  ];
  if (operations.length === 0) return DONE;
  const body = `[${operations.join(',')}]`;
  const isOneLargeKey =
    keys.length === 1 &&
    deletes.length === 0 &&
    Buffer.byteLength(body) > MAX_TRANSACTION_BYTES;
  return isOneLargeKey
    ? writeLargeKey(api, keys[0])
    : send(api, { method: 'PUT', path: ['txn'], body });
}

async function writeLargeKey(
  api: ConsulApi,
  { key, value, flags }: KeyWrite,
): Promise<ContainerResult> {
  const segments = key.split('/');
  // HTTP servers normalize such paths, which would write a different key.
  const isAmbiguous = segments.some(
    (segment, index) =>
      segment === '.' ||
      segment === '..' ||
      (segment === '' && index < segments.length - 1),
  );
  if (isAmbiguous) {
    const stderr =
      'A value is too large for a transaction, and its key has an empty, "." or ".." segment, which a URL cannot address. Restore the whole snapshot instead.';
    return { exitCode: 1, stdout: '', stderr };
  }
  return send(api, {
    method: 'PUT',
    path: ['kv', ...segments.map(encodeURIComponent)],
    query: { flags },
    body: Buffer.from(value, 'base64'),
  });
}

function send(
  api: ConsulApi,
  request: ConsulRequest,
): Promise<ContainerResult> {
  return changeOnce(() =>
    api(request, async response => {
      if (response.statusCode !== 200) return toFailedResult(response);
      response.resume();
      return DONE;
    }),
  );
}
