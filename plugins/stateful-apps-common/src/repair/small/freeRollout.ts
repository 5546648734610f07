import { evidence } from '../../assess/checks/check';
import { listNames } from '../../assess/listNames';
import { shellCommand } from '../../lib/shell';
import { brokenPods } from './brokenPods';
import { forecastAllowsGuard } from '../operations/guards';
import { noOtherActorGuard } from './guards/nobodyActs';
import { failedGuard } from './guards/refuse';
import { OperationCase } from './SmallCase';
import { OperationResult } from './SmallPlan';
import { awaitHealthyStep } from '../operations/steps';
import { deletePodsStep } from './steps/deletePods';
import { transferLeadershipSteps, warnOfElection } from '../operations/leadershipTransfer';

/**
 * A roll-out waits for a broken pod, also where the template was put right
 * since (kubernetes#67250): that pod is deleted, and made anew by the template
 * of now.
 *
 * @internal
 */
export function planFreeRollout(subject: OperationCase): OperationResult {
  const { name, namespace, status } = subject.context.set;
  const broken = brokenPods(subject);
  const old = broken.filter(pod => pod.revision !== status.updateRevision);
  const found = broken.map(pod =>
    evidence(`Pod/${pod.name}`, 'controller-revision-hash', pod.revision),
  );
  if (old.length === 0) {
    return broken.length > 0
      ? failedGuard(
          'Applies',
          `${broken[0].name} has the newest revision and does not get ready: correct the template, or go back to the revision before.`,
          {
            evidence: found,
            command: shellCommand`kubectl -n ${namespace} rollout undo statefulset/${name}`,
          },
        )
      : failedGuard('Applies', 'No broken pod holds up a roll-out.');
  }
  const names = listNames(old.map(pod => pod.name));
  const ordinals = old.flatMap(({ ordinal }) => ordinal ?? []);
  return {
    guards: [
      noOtherActorGuard(subject, 'rollout'),
      forecastAllowsGuard(subject, { type: 'delete-pods', ordinals }),
    ],
    why: warnOfElection(
      subject,
      ordinals,
      `The template was changed since ${names} was made, and the StatefulSet waits for it before it goes on.`,
    ),
    untouched: ['the StatefulSet and its claims', 'all pods that are ready'],
    steps: () => [
      // One that is not ready may lead all the same.
      ...transferLeadershipSteps(subject, ordinals),
      deletePodsStep(old),
      awaitHealthyStep(subject),
    ],
  };
}
