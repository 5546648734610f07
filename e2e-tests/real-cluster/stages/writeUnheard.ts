import { setTimeout as sleep } from 'node:timers/promises';
import { AppUnderTest } from '../AppUnderTest';
import { Kubectl } from '../cluster/Kubectl';
import { KubectlProxy } from '../cluster/KubectlProxy';
import { namespaceOf, Run } from '../Run';
import { eventually } from '../settle';
import { parseLastTerm } from '../truth/ConsulTruth';
import { consulWhole } from './consulWhole';

const SECOND = 1000;
const EVERY_MS = 100;
const ANSWER_MS = 20 * SECOND;
/**
 * Consul's error for an entry that is in the leader's log but was not
 * committed.
 */
const ONLY_IN_LOG = /leadership lost while committing log/;

/**
 * Suspends the servers that will be lost while a client keeps writing. The last
 * writes reach only the survivors' logs, and are not acknowledged. If that does
 * not happen, the cluster is restored so that the caller can retry.
 *
 * @param survivors - one of them is the leader.
 * @returns a function that waits until the given servers have those writes.
 */
export async function writeUnheard(
  run: Run,
  app: AppUnderTest,
  survivors: readonly string[],
  lost: readonly string[],
): Promise<(pods: readonly string[]) => Promise<void>> {
  const { kubectl } = run;
  const namespace = namespaceOf(run, app);
  const folder = `unheard-${Date.now()}`;
  const signal = (which: 'STOP' | 'CONT') => {
    const command = ['sh', '-c', `kill -${which} $(pidof consul)`];
    return Promise.all(
      lost.map(pod => kubectl.mustExec(namespace, pod, command)),
    );
  };
  const lastTerms = async () => {
    const info = ['consul', 'info'];
    const infos = await Promise.all(
      survivors.map(pod => kubectl.mustExec(namespace, pod, info)),
    );
    return infos.map(parseLastTerm).join();
  };
  const before = await lastTerms();
  try {
    const written = await writeWhile(
      kubectl,
      `/api/v1/namespaces/${namespace}/pods/${survivors[0]}:8500/proxy/v1/kv/`,
      folder,
      () => signal('STOP'),
    );
    if (written.length === 0) throw new Error('Nothing is in the log alone.');
    // A new leader would remove the uncommitted entries from the others' logs.
    if ((await lastTerms()) !== before) {
      throw new Error('A leader was elected before all were halted.');
    }
    return pods =>
      eventually(60 * SECOND, async () => {
        for (const pod of pods) {
          const keys = await kubectl.mustExec(namespace, pod, [
            ...['consul', 'kv', 'get', '-stale', '-keys', `${folder}/`],
          ]);
          const missing = written.find(key => !keys.split('\n').includes(key));
          if (missing) throw new Error(`${pod} does not have ${missing}.`);
        }
      });
  } catch (error) {
    await eventually(60 * SECOND, () => signal('CONT'));
    await consulWhole(run, app);
    throw error;
  }
}

/**
 * Writes while servers are being suspended. Returns the keys that were logged
 * but not committed.
 */
async function writeWhile(
  kubectl: Kubectl,
  path: string,
  folder: string,
  halt: () => Promise<unknown>,
): Promise<string[]> {
  const proxy = await KubectlProxy.start(kubectl);
  const put = async (key: string) => {
    const response = await proxy.fetch(`${path}${key}`, {
      method: 'PUT',
      body: key,
      signal: AbortSignal.timeout(ANSWER_MS),
    });
    return ONLY_IN_LOG.test(await response.text()) ? [key] : [];
  };
  const puts: Array<Promise<string[]>> = [];
  let isOver = false;
  const write = async () => {
    while (!isOver) {
      puts.push(put(`${folder}/${puts.length}`).catch(() => []));
      await sleep(EVERY_MS);
    }
  };
  const writing = write();
  try {
    await halt();
    // The leader does not detect the suspended servers this soon.
    await sleep(SECOND);
    isOver = true;
    await writing;
    return (await Promise.all(puts)).flat();
  } finally {
    isOver = true;
    proxy.stop();
  }
}
