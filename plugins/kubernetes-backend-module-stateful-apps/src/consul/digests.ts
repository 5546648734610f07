import {
  ContainerResult,
  GatewayError,
} from '@stateful-apps/backstage-plugin-node';
import { createHash } from 'node:crypto';
import { parseJson, readBody } from '../apiServer/body';
import { ConsulApi, ConsulResponse, toFailedResult } from './api';

/** For how long each change is followed, so that servers that are asked together meet at one index. */
const FOLLOW_MS = 2_000;

/** Longer than it takes until all servers are asked. */
const QUIET_MS = 1_000;

/**
 * Digests of all keys and values as one server has them, each with the index of
 * the last change in it: one for the first answer and one for each change after
 * it. A deletion counts as a change. They are read as they come, and none is
 * kept. There is none where the token may not see every key.
 */
async function digestKeys(api: ConsulApi): Promise<string[] | ContainerResult> {
  const lines: string[] = [];
  const since = performance.now();
  let index = '0';
  do {
    const answer = await api(
      {
        path: ['kv', ''],
        query: { recurse: '', stale: '', index, wait: `${QUIET_MS}ms` },
      },
      read,
    );
    if (typeof answer !== 'string') return answer;
    if (!answer) return [];
    const [next] = answer.split(' ');
    if (next === index) break;
    index = next;
    lines.push(answer);
  } while (performance.now() - since < FOLLOW_MS);
  return lines;
}

/** The index and the digest, nothing where not all is told, or why there is no answer. */
async function read(
  response: ConsulResponse,
): Promise<string | ContainerResult> {
  const { statusCode, headers } = response;
  const index = headers['x-consul-index'];
  // Without any key it is a 404, which the API server's own has no index with.
  const isAnswer = statusCode === 200 || (statusCode === 404 && index);
  if (!isAnswer) {
    const refusal = await toFailedResult(response);
    // With `enable_key_list_policy`, a token that can read keys may be unable to list them.
    return statusCode === 403 && refusal.stderr.includes('key:list')
      ? ''
      : refusal;
  }
  const hash = createHash('sha256');
  for await (const chunk of response) hash.update(chunk);
  const isFiltered = headers['x-consul-results-filtered-by-acls'] === 'true';
  return isFiltered ? '' : `${index} ${hash.digest('hex')}`;
}

const MAX_BYTES = 32 * 1024 * 1024;

/** By which entry of the log a server came by a record. */
const INDEXES = new Set(['CreateIndex', 'ModifyIndex']);

const UNTOLD: ContainerResult = { exitCode: 0, stdout: '', stderr: '' };

/**
 * The digest of a list as one server has it, behind the index of the last change
 * in it. Nothing is printed where not all of it is told, and there is no result
 * where Consul has no such list, as without access control.
 */
function digestList(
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

/** What is compared besides keys and values. */
const LISTS: Readonly<Record<string, readonly string[]>> = {
  nodes: ['catalog', 'nodes'],
  services: ['catalog', 'services'],
  'ACL tokens': ['acl', 'tokens'],
  'ACL policies': ['acl', 'policies'],
  'ACL roles': ['acl', 'roles'],
};

/**
 * What one server has, as lines by which it can be compared with others: the
 * kind of records, the index of the last change in them, and their digest. What
 * the token may not see all of has its kind alone. The keys come last, as only
 * they are followed for a while.
 */
export async function digestRecords(api: ConsulApi): Promise<ContainerResult> {
  const lines: string[] = [];
  for (const [kind, path] of Object.entries(LISTS)) {
    const listed = await digestList(api, path);
    if (listed && listed.exitCode !== 0) return listed;
    if (listed) lines.push(`${kind}: ${listed.stdout}`.trim());
  }
  const keys = await digestKeys(api);
  if ('exitCode' in keys) return keys;
  const digests = keys.length > 0 ? keys : [''];
  lines.push(...digests.map(line => `keys and values: ${line}`.trim()));
  return { exitCode: 0, stdout: lines.join('\n'), stderr: '' };
}
