import {
  ContainerResult,
  GatewayError,
} from '@stateful-apps/backstage-plugin-node';
import { z } from 'zod';
import { parseJson } from '../parseJson';
import { readBody } from '../../apiServer/body';
import { ConsulApi, ConsulRequest } from './ConsulApi';
import { toFailedResult } from './refusalOf';

const MAX_JSON_BYTES = 32 * 1024 * 1024;

/** Consul's parsed answer, or its refusal. Throws `malformed` if the answer does not fit the schema. */
export function readJson<T>(
  api: ConsulApi,
  request: ConsulRequest,
  schema: z.ZodType<T>,
): Promise<T | ContainerResult> {
  return api(request, async response => {
    if (response.statusCode !== 200) return toFailedResult(response);
    const body = await readBody(response, MAX_JSON_BYTES);
    const parsed = schema.safeParse(parseJson(body));
    if (parsed.success) return parsed.data;
    const path = request.path.join('/');
    throw new GatewayError(
      'malformed',
      `The answer to /v1/${path} is not in Consul's format.`,
    );
  });
}
