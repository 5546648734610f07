import {
  ContainerResult,
  GatewayError,
} from '@stateful-apps/backstage-plugin-node';
import { z } from 'zod';
import { parseJson } from '../parseJson';
import { readBody } from '../../apiServer/body';
import { RESTORED_MARKER } from '../../consul/scripts';
import { ConsulApi } from './ConsulApi';
import { toFailedResult } from './refusalOf';

const MAX_BYTES = 32 * 1024 * 1024;

const namesSchema = z.array(z.string());

/** How many keys a quorum has; where the one of a restore is among them, that alone. Their names may be secrets, and stay here. */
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
      // Without any key it is a 404, which the API server's own has no index with.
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
      'Consul does not answer with the names of its keys.',
    );
  }
  return { exitCode: 0, stdout: String(names.data.length), stderr: '' };
}
