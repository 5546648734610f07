import { AppUnderTest } from '../AppUnderTest';
import { KubernetesObject } from '../cluster/Kubectl';
import { namespaceOf, Run } from '../Run';
import { timeUntilShown } from './timeUntilShown';

/**
 * Returns the milliseconds from the end of `kubectl delete` until the event
 * stream shows the deletion.
 */
export function deletePod(
  run: Run,
  app: AppUnderTest,
  { metadata: { name, uid } }: KubernetesObject,
  how: 'gracefully' | 'by force',
): Promise<number> {
  return timeUntilShown(run, app, {
    change: () =>
      run.kubectl.run([
        ...['--namespace', namespaceOf(run, app)],
        ...['delete', 'pod', name, '--wait=false'],
        ...(how === 'by force' ? ['--force', '--grace-period=0'] : []),
      ]),
    shows: view => {
      const { pod, replaced } =
        view.identities.find(each => each.name === name) ?? {};
      return (
        pod === undefined ||
        pod.deletionAt !== undefined ||
        replaced?.fromUid === uid
      );
    },
  });
}
