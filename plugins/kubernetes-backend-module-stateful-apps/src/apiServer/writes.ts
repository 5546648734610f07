import { ApiServerClient, UpstreamRequest } from './ApiServerClient';
import { changeOnce } from '../upstream/makeChange';
import { parseJson } from '../upstream/parseJson';
import { readBody } from './body';

const MAX_BYTES = 4 * 1024 * 1024;

/** Sends what changes something, once, and says where it is not known whether it did. */
export function sendWrite(
  client: ApiServerClient,
  request: UpstreamRequest & { method: 'PATCH' | 'DELETE' | 'POST' },
): Promise<unknown> {
  return changeOnce(() =>
    client.request(request, async response =>
      parseJson(await readBody(response, MAX_BYTES)),
    ),
  );
}
