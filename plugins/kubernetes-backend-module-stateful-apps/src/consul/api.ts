import { Readable } from 'node:stream';
import { ApiServerClient, UpstreamRequest } from '../apiServer/ApiServerClient';
import { errorFromStatus } from '../apiServer/errors';
import { isKubernetesStatus } from '../upstream/isKubernetesStatus';
import { podProxyPath } from '../upstream/podProxyPath';
import { readBody } from '../apiServer/body';
import { ConsulApi } from '../upstream/consul/ConsulApi';

const MAX_FAILURE = 64 * 1024;

/** Asks a server through the API server's proxy, whose own failures are thrown. */
export function proxiedConsul(
  client: ApiServerClient,
  upstream: Omit<UpstreamRequest, 'segments' | 'headers'>,
  server: Parameters<typeof podProxyPath>[0],
): ConsulApi {
  return ({ method, path, query, body }, take) =>
    client.exchange(
      {
        ...upstream,
        method,
        segments: [...podProxyPath(server), 'v1', ...path],
        query,
        headers: {
          accept: 'application/json',
          'accept-encoding': 'identity',
          ...(body !== undefined && { 'content-type': 'application/json' }),
        },
        body,
      },
      async response => {
        const { statusCode = 0, headers } = response;
        if (statusCode < 400) return take(response);
        const words = await readBody(response, MAX_FAILURE);
        if (isKubernetesStatus(words)) {
          throw errorFromStatus(response, words, upstream);
        }
        return take(
          Object.assign(Readable.from([words]), { statusCode, headers }),
        );
      },
    );
}
