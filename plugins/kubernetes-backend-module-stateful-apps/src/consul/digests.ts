import { ContainerResult } from '@stateful-apps/backstage-plugin-node';
import { createHash } from 'node:crypto';
import { ConsulApi, ConsulResponse } from '../upstream/consul/ConsulApi';
import { toFailedResult } from '../upstream/consul/refusalOf';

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
export async function digestKeys(
  api: ConsulApi,
): Promise<string[] | ContainerResult> {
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
