import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { ApiServerClient, UpstreamRequest } from '../apiServer/ApiServerClient';
import { parseJson } from './parseJson';
import { readBody } from '../apiServer/body';

/** The objects of one app are few; ten with the largest Secrets fit. */
const MAX_LIST_BYTES = 16 * 1024 * 1024;

/** All objects of a collection with these labels. */
export async function listObjects(
  client: ApiServerClient,
  request: UpstreamRequest,
  labelSelector: string,
): Promise<unknown[]> {
  const list = await client.request(
    { ...request, query: { labelSelector } },
    async response => parseJson(await readBody(response, MAX_LIST_BYTES)),
  );
  const { items } = list as { items?: unknown };
  if (!Array.isArray(items)) {
    throw new GatewayError('malformed', 'The API server lists no items.');
  }
  return items;
}
