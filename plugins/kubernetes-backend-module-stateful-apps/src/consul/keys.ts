import {
  ContainerResult,
  GatewayError,
  KeyWrite,
} from '@stateful-apps/backstage-plugin-node';
import { z } from 'zod';
import { parseJson, readBody } from '../apiServer/body';
import { changeOnce } from '../apiServer/writes';
import { ConsulApi, ConsulRequest, toFailedResult } from './api';
import { RESTORED_MARKER } from './scripts';

const MAX_BYTES = 32 * 1024 * 1024;

const namesSchema = z.array(z.string());

/**
 * Counts the keys with a consistent read, or prints `marked` if the restore
 * marker exists. Key names may be secrets, so they do not leave the gateway.
 */
export async function countKeys(api: ConsulApi): Promise<ContainerResult> {
  const isMarked = await api(
    { path: ['kv', ...RESTORED_MARKER.split('/')], query: { consistent: '' } },
    async response => {
      response.resume();
      return response.statusCode === 200;
    },
  );
  if (isMarked) return { exitCode: 0, stdout: 'marked', stderr: '' };
  const names = await api(
    { path: ['kv', ''], query: { keys: '', consistent: '' } },
    async response => {
      const { statusCode, headers } = response;
      // An empty store returns 404. Unlike the API server's 404, it has an
      // index.
      if (statusCode === 404 && headers['x-consul-index']) {
        response.resume();
        return namesSchema.safeParse([]);
      }
      if (statusCode !== 200) return toFailedResult(response);
      return namesSchema.safeParse(
        parseJson(await readBody(response, MAX_BYTES)),
      );
    },
  );
  if ('exitCode' in names) return names;
  if (!names.success) {
    throw new GatewayError(
      'malformed',
      "Consul's response is not a list of keys.",
    );
  }
  return { exitCode: 0, stdout: String(names.data.length), stderr: '' };
}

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
