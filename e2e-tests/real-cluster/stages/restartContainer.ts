import { AppUnderTest } from '../AppUnderTest';
import { KubernetesObject } from '../cluster/Kubectl';
import { restartsOf } from '../compare/podTruth';
import { namespaceOf, Run } from '../Run';
import { eventually } from '../settle';

/** Ends the container of a pod, and answers with the pod once its kubelet tells of the next one. */
export async function restartContainer(
  run: Run,
  app: AppUnderTest,
  name: string,
): Promise<KubernetesObject> {
  const namespace = namespaceOf(run, app);
  const read = async () =>
    (await run.kubectl.get(['--namespace', namespace, 'pod', name]))[0];
  const before = restartsOf(await read());
  // The command may end with its container, so that its code tells nothing.
  const { stderr } = await run.kubectl.exec(namespace, name, ['kill', '1']);
  return eventually(60_000, async () => {
    const pod = await read();
    if (restartsOf(pod) === before) {
      throw new Error(`The container of ${name} does not restart. ${stderr}`);
    }
    return pod;
  });
}
