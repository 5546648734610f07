import { APPS } from '../AppUnderTest';
import { setRules } from '../cluster/admissionRules';
import { namespaceOf, refOf, Run } from '../Run';
import { eventually } from '../settle';
import { rolledOut } from './applyApps';
import { steady } from './steady';

const POD = 'web-1';
const POD_NAME_LABEL = 'statefulset.kubernetes.io/pod-name';

/**
 * The backend selects pods by label, so a pod without labels looks deleted to
 * its watch. The StatefulSet releases such a pod, which keeps the replica's name.
 */
export async function labelsLost(run: Run): Promise<void> {
  const app = APPS.web;
  const namespace = namespaceOf(run, app);
  const kubectl = (...words: string[]) =>
    run.kubectl.run(['--namespace', namespace, ...words]);
  const hasReason = (expected: string) =>
    eventually(30_000, async () => {
      const { identities } = await run.api.app(refOf(run, app));
      const { reason } = identities.find(({ name }) => name === POD)!;
      if (reason !== expected) throw new Error(`The reason is ${reason}.`);
    });

  // A released pod has no owner.
  await setRules(run.kubectl, namespace, { owners: 'off' });
  await kubectl('label', 'pod', POD, 'app-', `${POD_NAME_LABEL}-`);
  await run.report.check('a pod that lost its labels is still seen', () =>
    hasReason('NameTaken'),
  );
  await kubectl('delete', 'pod', POD);
  await setRules(run.kubectl, namespace, { owners: 'on' });
  // The controller ignores the deletion of a pod that it no longer selects.
  await kubectl('annotate', 'statefulset', app.statefulSet, 'resync=true');
  await kubectl('annotate', 'statefulset', app.statefulSet, 'resync-');
  await rolledOut(run.kubectl, namespace, app);
  await steady(run, app, 'after the pod without labels was deleted');
}
