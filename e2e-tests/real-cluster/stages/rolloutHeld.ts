import { APPS } from '../AppUnderTest';
import { reasonOf } from '../compare/podTruth';
import { namespaceOf, Run } from '../Run';
import { agree, eventually } from '../settle';
import { readKubernetes } from '../truth/KubernetesTruth';
import { rolledOut } from './applyApps';
import { compareObjects } from './compareApp';
import { steady } from './steady';

/**
 * A new revision has an unavailable image: the last replica is stuck, and the
 * others wait for it.
 */
export async function rolloutHeld(run: Run): Promise<void> {
  const app = APPS.web;
  const inNamespace = ['--namespace', namespaceOf(run, app)];
  const set = `statefulset/${app.statefulSet}`;
  const last = `${app.statefulSet}-1`;
  await run.kubectl.run([
    ...inNamespace,
    'set',
    'image',
    set,
    '*=example.org/nobody/has:this',
  ]);
  await eventually(60_000, async () => {
    const { pods } = await readKubernetes(
      run.kubectl,
      namespaceOf(run, app),
      app.statefulSet,
    );
    const pod = pods.get(last);
    if (!pod || !/Image/.test(reasonOf(pod) ?? '')) {
      throw new Error(`${last} does not ask for the image that is missing.`);
    }
  });
  await run.report.check('roll-out held up: set, pods and volumes', () =>
    agree(30_000, () => compareObjects(run, app)),
  );
  await run.kubectl.run([...inNamespace, 'rollout', 'undo', set]);
  // Kubernetes does not replace a pod that was never ready, even after a
  // rollback.
  await run.kubectl.run([...inNamespace, 'delete', 'pod', last]);
  await rolledOut(run.kubectl, namespaceOf(run, app), app);
  await steady(run, app, 'roll-out undone', 60_000);
}
