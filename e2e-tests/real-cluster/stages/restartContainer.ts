import { AppUnderTest } from '../AppUnderTest';
import { KubernetesObject } from '../cluster/Kubectl';
import { restartsOf } from '../compare/podTruth';
import { namespaceOf, Run } from '../Run';
import { eventually } from '../settle';

/**
 * Stops a pod's container, and returns the pod once its kubelet reports the
 * restart.
 */
export async function restartContainer(
  run: Run,
  app: AppUnderTest,
  name: string,
): Promise<KubernetesObject> {
  const namespace = namespaceOf(run, app);
  const read = async () =>
    (await run.kubectl.get(['--namespace', namespace, 'pod', name]))[0];
  const before = restartsOf(await read());
  // The command may be killed with its container, so its exit code is
  // meaningless.
  const { stderr } = await run.kubectl.exec(namespace, name, ['kill', '1']);
  return eventually(60_000, async () => {
    const pod = await read();
    if (restartsOf(pod) === before) {
      throw new Error(`The container of ${name} does not restart. ${stderr}`);
    }
    return pod;
  });
}
