import { ApiServerClient, UpstreamRequest } from '../apiServer/ApiServerClient';
import { errorFromStatus } from '../apiServer/errors';
import { isAbsentObject } from './isAbsentObject';
import { parseJson } from './parseJson';
import { readBody } from '../apiServer/body';

/** An object has at most 1.5 MB; on its way back it has its managed fields with it. */
const MAX_OBJECT_BYTES = 4 * 1024 * 1024;

/** The object at the end of the path; undefined where the API server says that there is none of this name. */
export async function getObject(
  client: ApiServerClient,
  request: UpstreamRequest,
): Promise<unknown | undefined> {
  return client.exchange(request, async response => {
    const body = await readBody(response, MAX_OBJECT_BYTES);
    if (response.statusCode === 200) return parseJson(body);
    if (isAbsentObject(response.statusCode, body, request.segments)) {
      return undefined;
    }
    throw errorFromStatus(response, body, request);
  });
}
