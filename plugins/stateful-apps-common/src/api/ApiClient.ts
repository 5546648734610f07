import { ResponseError } from '@backstage/errors';
import type { RepairRequest } from '../model';
import { isRestore } from '../operations/definitions/recoveries';
import type { ApiRequest, ApiResponse, ApiRoute, ApiRouteOf } from './routes';

interface Init {
  method: string;
  headers: Record<string, string>;
  body?: string | Blob;
  signal?: AbortSignal;
}

interface Options {
  headers?: Record<string, string>;
  signal?: AbortSignal;
}

/**
 * Calls the routes of openapi.yaml, for the frontend and for other backend
 * plugins. An error response is thrown as a `ResponseError`.
 *
 * @internal
 */
export class ApiClient {
  readonly #fetch: (path: string, init: Init) => Promise<Response>;

  /** @param fetch - adds the base URL and the credentials. */
  constructor(fetch: (path: string, init: Init) => Promise<Response>) {
    this.#fetch = fetch;
  }

  /** Returns the parsed body of the response. */
  async json<R extends ApiRouteOf<'application/json'>>(
    route: R,
    request: ApiRequest<R> & Options,
  ): Promise<ApiResponse<R>> {
    return (await this.send(route, request)).json();
  }

  /** Returns the unread response, for streams, files and headers. */
  async send<R extends ApiRoute>(
    route: R,
    request: ApiRequest<R> & Options,
  ): Promise<Response> {
    const { path, query, body, headers, signal } = request as Options & {
      path: Record<string, string>;
      query?: object;
      body?: object;
    };
    const [method, template] = route.split(' ');
    const url =
      template.replace(/{(\w+)}/g, (_, name) =>
        encodeURIComponent(path[name]),
      ) + (query ? `?${searchParams(query)}` : '');

    const init: Init = { method, headers: { ...headers }, signal };
    if (method === 'POST') {
      const isJson = !init.headers['Content-Type'];
      if (isJson) init.headers['Content-Type'] = 'application/json';
      init.body = isJson ? JSON.stringify(body ?? {}) : (body as Blob);
    }
    const response = await this.#fetch(url, init);
    if (!response.ok) throw await ResponseError.fromResponse(response);
    return response;
  }
}

function searchParams(query: object): URLSearchParams {
  const parameters = new URLSearchParams();
  for (const [name, value] of Object.entries(query)) {
    for (const item of [value].flat()) {
      if (item !== undefined) parameters.append(name, String(item));
    }
  }
  return parameters;
}

/** The query for a repair plan. Each of `keys` is its own `key` parameter, because a key can contain commas. @internal */
export function repairPlanQuery(request: RepairRequest) {
  if ('settings' in request)
    return { ...request, settings: JSON.stringify(request.settings) };
  if (!isRestore(request)) return request;
  const { keys, ...rest } = request;
  return { ...rest, key: keys };
}
