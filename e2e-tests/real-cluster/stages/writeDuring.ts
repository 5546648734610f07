import { setTimeout as sleep } from 'node:timers/promises';
import { KubectlProxy } from '../cluster/KubectlProxy';
import { Run } from '../Run';
import { eventually } from '../settle';

const EVERY_MS = 500;
/** Consul holds a write for some seconds before it says that there is no leader. */
const ANSWER_MS = 10_000;
const LOOK_MS = 30_000;

/** The outcome of the clients' writes. */
export interface WritesOutcome {
  /** Time until the first accepted write that still exists at the end. */
  firstMs: number;
  accepted: number;
  /** The number of accepted writes that were lost. */
  gone: number;
}

/**
 * Keeps writing through Consul's Service while something happens to its
 * servers.
 *
 * @param happen - returns the time to measure from, by `performance.now()`.
 */
export async function writeDuring(
  { kubectl }: Run,
  namespace: string,
  happen: () => Promise<number>,
): Promise<WritesOutcome> {
  const proxy = await KubectlProxy.start(kubectl);
  const ask = async (path: string, init: RequestInit = {}) => {
    const response = await proxy.fetch(
      `/api/v1/namespaces/${namespace}/services/consul:8500/proxy/v1/kv/${path}`,
      { ...init, signal: AbortSignal.timeout(ANSWER_MS) },
    );
    const text = await response.text();
    if (!response.ok) throw new Error(`Consul does not answer: ${text}`);
    return text;
  };
  const folder = `writes-${Date.now()}`;
  const acceptedAt = new Map<string, number>();
  const put = async (key: string) => {
    const answer = await ask(key, { method: 'PUT', body: key });
    if (answer.trim() === 'true') acceptedAt.set(key, performance.now());
  };
  let isOver = false;
  const write = async () => {
    const puts: Array<Promise<void>> = [];
    while (!isOver) {
      // Writes do not wait for each other, because one may hang on a lost
      // server.
      puts.push(put(`${folder}/${puts.length}`).catch(() => {}));
      await sleep(EVERY_MS);
    }
    await Promise.all(puts);
  };
  const writing = write();
  try {
    const since = await happen();
    isOver = true;
    await writing;
    const left = new Set<string>(
      JSON.parse(
        await eventually(LOOK_MS, () => ask(`${folder}/?keys&consistent`)),
      ),
    );
    const kept = [...acceptedAt].filter(([key]) => left.has(key));
    if (kept.length === 0) throw new Error('No write was accepted and kept.');
    return {
      firstMs: Math.min(...kept.map(([, at]) => at)) - since,
      accepted: acceptedAt.size,
      gone: acceptedAt.size - kept.length,
    };
  } finally {
    isOver = true;
    proxy.stop();
  }
}
