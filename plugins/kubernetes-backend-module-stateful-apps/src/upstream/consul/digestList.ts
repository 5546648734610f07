import {
  ContainerResult,
  GatewayError,
} from '@stateful-apps/backstage-plugin-node';
import { createHash } from 'node:crypto';
import { parseJson } from '../parseJson';
import { readBody } from '../../apiServer/body';
import { ConsulApi, ConsulResponse } from './ConsulApi';
import { toFailedResult } from './refusalOf';

const MAX_BYTES = 32 * 1024 * 1024;

/** By which entry of the log a server came by a record. */
const INDEXES = new Set(['CreateIndex', 'ModifyIndex']);

const UNTOLD: ContainerResult = { exitCode: 0, stdout: '', stderr: '' };

/**
 * The digest of a list as one server has it, behind the index of the last change
 * in it. Nothing is printed where not all of it is told, and there is no result
 * where Consul has no such list, as without access control.
 */
export function digestList(
  api: ConsulApi,
  path: readonly string[],
): Promise<ContainerResult | undefined> {
  return api({ path, query: { stale: '' } }, async response => {
    const { statusCode, headers } = response;
    if (statusCode !== 200) {
      const refusal = await toFailedResult(response);
      if (statusCode === 401 || statusCode === 404) return undefined;
      return statusCode === 403 ? UNTOLD : refusal;
    }
    const body = await readWhole(response);
    const isFiltered = headers['x-consul-results-filtered-by-acls'] === 'true';
    if (!body || isFiltered) return UNTOLD;
    const digest = createHash('sha256')
      .update(inOneOrder(parseJson(body)))
      .digest('hex');
    return { ...UNTOLD, stdout: `${headers['x-consul-index']} ${digest}` };
  });
}

/** `undefined` where it is too large to be compared. */
async function readWhole(
  response: ConsulResponse,
): Promise<Buffer | undefined> {
  try {
    return await readBody(response, MAX_BYTES);
  } catch (error) {
    const isTooLarge =
      error instanceof GatewayError && error.reason === 'too-large';
    if (isTooLarge) return undefined;
    throw error;
  }
}

/** Consul has the tags of a service in another order each time. */
function inOneOrder(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(inOneOrder).sort()}]`;
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  const fields = Object.entries(value).flatMap(([name, field]) =>
    INDEXES.has(name) ? [] : [`${JSON.stringify(name)}:${inOneOrder(field)}`],
  );
  return `{${fields.sort()}}`;
}
