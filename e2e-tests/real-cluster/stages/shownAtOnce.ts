import { AppUnderTest } from '../AppUnderTest';
import { condition } from '../compare/podTruth';
import { namespaceOf, Run } from '../Run';
import { eventually } from '../settle';
import { readKubernetes } from '../truth/KubernetesTruth';
import { deletePod } from './deletePod';

const LIMIT_MS = 2_000;
const REPLACED_MS = 90_000;

/**
 * The loss of a pod is shown within the limit. Runs alone, because otherwise it
 * would measure the host's load.
 */
export async function shownAtOnce(run: Run, app: AppUnderTest): Promise<void> {
  const name = `${app.statefulSet}-1`;
  const readyPod = (formerUid?: string) =>
    eventually(REPLACED_MS, async () => {
      const namespace = namespaceOf(run, app);
      const { pods } = await readKubernetes(
        run.kubectl,
        namespace,
        app.statefulSet,
      );
      const pod = pods.get(name);
      if (
        !pod ||
        pod.metadata.uid === formerUid ||
        condition(pod, 'Ready') !== 'True'
      ) {
        throw new Error(`${name} is not back.`);
      }
      return pod;
    });
  for (const how of ['gracefully', 'by force'] as const) {
    await run.report.check(
      `${app.title}, ${name} deleted ${how}: shown at once`,
      async () => {
        const lost = await readyPod();
        const ms = await deletePod(run, app, lost, how);
        await readyPod(lost.metadata.uid);
        const said = `${ms} ms after kubectl ended`;
        if (ms > LIMIT_MS)
          throw new Error(`${said}, not within ${LIMIT_MS} ms`);
        return said;
      },
    );
  }
}
