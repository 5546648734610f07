import {
  ContainerResult,
  GatewayError,
} from '@stateful-apps/backstage-plugin-node';
import { createHash } from 'node:crypto';
import { parseJson, readBody } from '../apiServer/body';
import { ConsulApi, ConsulResponse, toFailedResult } from './api';

/**
 * How long changes are followed, so that servers queried together report a
 * common index.
 */
const FOLLOW_MS = 2_000;

/** Longer than it takes to start the query on all servers. */
const QUIET_MS = 1_000;

/**
 * Digests of one server's keys and values, each with the index of its last
 * change: one for the first response and one per later change, including
 * deletions. The data is streamed, not kept. Empty if the token cannot read
 * every key.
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

/** The index and digest, an empty string if ACLs hide keys, or the failure. */
async function read(
  response: ConsulResponse,
): Promise<string | ContainerResult> {
  const { statusCode, headers } = response;
  const index = headers['x-consul-index'];
  // An empty store returns 404. Unlike the API server's 404, it has an index.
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

/**
 * Raft indexes of a record. They can differ between servers with the same data.
 */
const INDEXES = new Set(['CreateIndex', 'ModifyIndex']);

const NO_OUTPUT: ContainerResult = { exitCode: 0, stdout: '', stderr: '' };

/**
 * Prints the index of a list's last change and its digest. Prints nothing if
 * the list is filtered by ACLs or too large. Returns `undefined` if Consul has
 * no such list, as with ACLs disabled.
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
      return statusCode === 403 ? NO_OUTPUT : refusal;
    }
    const body = await readIfSmallEnough(response);
    const isFiltered = headers['x-consul-results-filtered-by-acls'] === 'true';
    if (!body || isFiltered) return NO_OUTPUT;
    const digest = createHash('sha256')
      .update(canonicalize(parseJson(body)))
      .digest('hex');
    return { ...NO_OUTPUT, stdout: `${headers['x-consul-index']} ${digest}` };
  });
}

/** `undefined` if the body is too large to compare. */
async function readIfSmallEnough(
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

/**
 * Serializes in sorted order, because Consul returns a service's tags in random
 * order.
 */
function canonicalize(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(canonicalize).sort()}]`;
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  const fields = Object.entries(value).flatMap(([name, field]) =>
    INDEXES.has(name) ? [] : [`${JSON.stringify(name)}:${canonicalize(field)}`],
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
 * Prints one server's records as lines to compare with other servers: the kind
 * of record, the index of the last change, and the digest. A kind that the
 * token cannot fully read has no digest. Keys come last, because only they are
 * followed for a while.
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
