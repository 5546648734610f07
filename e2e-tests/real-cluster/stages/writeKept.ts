import { Run } from '../Run';
import { eventually } from '../settle';

const SECOND = 1000;
const KEY = 'kept';

/**
 * Writes a key that the cluster must keep, and waits until the future survivors
 * have it.
 *
 * @returns a function that waits until the given servers have it.
 */
export async function writeKept(
  { kubectl }: Run,
  namespace: string,
  survivors: readonly string[],
): Promise<(pods: readonly string[]) => Promise<void>> {
  const written = new Date().toISOString();
  const kv = (pod: string, ...words: string[]) =>
    kubectl.mustExec(namespace, pod, ['consul', 'kv', ...words]);
  const isKept = (pods: readonly string[]) =>
    eventually(60 * SECOND, async () => {
      for (const pod of pods) {
        const value = await kv(pod, 'get', '-stale', KEY);
        if (value !== written) throw new Error(`${pod} has ${value}.`);
      }
    });
  // After a leadership transfer, a server may briefly know no leader.
  await eventually(30 * SECOND, () => kv(survivors[0], 'put', KEY, written));
  await isKept(survivors);
  return isKept;
}
