import { UpstreamRequest } from '../../apiServer/ApiServerClient';
import { resourcePath } from '../../upstream/resourcePath';
import { GatewayContext } from '../GatewayContext';
import { WriteScope, writeTarget } from '../../http/writeTarget';

/** Time that the API server has for a request; its own limit is about as long. */
export const OBJECT_TIMEOUT_MS = 40_000;

/** A request for a collection or one object of it, if the configuration allows it there. */
export async function objectRequest(
  context: GatewayContext,
  what: WriteScope & {
    resource: { group: string; version: string; name: string };
    name?: string;
  },
  signal: AbortSignal,
): Promise<UpstreamRequest> {
  const { use, cluster, resource, namespace, name } = what;
  return {
    ...(await writeTarget(context, {
      use,
      cluster,
      namespace: namespace ?? name,
    })),
    segments: [
      ...resourcePath(resource, namespace),
      ...(name === undefined ? [] : [name]),
    ],
    headers: { accept: 'application/json', 'accept-encoding': 'identity' },
    isSecret: resource.name === 'secrets',
    headTimeoutMs: OBJECT_TIMEOUT_MS,
    signal,
  };
}
