import { PodFacts } from '../model';
import { LogSource } from './';

/**
 * Reason and exit code of a run that is over, in the words of Kubernetes;
 * empty where the pod is gone with it.
 *
 * @public
 */
export function whyContainerEnded(
  pods: readonly PodFacts[],
  { podUid, container, containerId }: LogSource,
): string {
  const now = pods
    .find(({ uid }) => uid === podUid)
    ?.containers.find(({ name }) => name === container);
  const isOfThisRun =
    now?.containerId === containerId && now?.state === 'terminated';
  const { reason, exitCode } = (isOfThisRun ? now : now?.lastTermination) ?? {};
  return [reason, exitCode !== undefined && `exit code ${exitCode}`]
    .filter(Boolean)
    .join(', ');
}
