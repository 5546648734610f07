import { forecastAllowsGuard } from '../operations/guards';
import { hasLeaderGuard } from './guards/hasLeader';
import { noOtherActorGuard } from './guards/nobodyActs';
import { podToReplace } from './podToReplace';
import { OperationCase } from './SmallCase';
import { OperationResult } from './SmallPlan';
import { awaitHealthyStep } from '../operations/steps';
import { deletePodsStep } from './steps/deletePods';
import { transferLeadershipSteps, warnOfElection } from '../operations/leadershipTransfer';

/** One pod is replaced by another; a leader hands over first. @internal */
export function planRestartPod(
  subject: OperationCase,
  ordinal: number,
): OperationResult {
  const pod = podToReplace(subject, ordinal);
  if ('guard' in pod) return pod;
  const { name } = pod;
  return {
    guards: [
      noOtherActorGuard(subject),
      ...(subject.consul ? [hasLeaderGuard(subject)] : []),
      forecastAllowsGuard(subject, {
        type: 'delete-pods',
        ordinals: [ordinal],
      }),
    ],
    why: warnOfElection(
      subject,
      [ordinal],
      `Another pod takes the place of ${name}, with its name and its claims.`,
    ),
    untouched: ['the StatefulSet and its claims', 'all other pods'],
    steps: () => {
      const other = subject.servers.find(it => it.ordinal !== ordinal);
      return [
        ...transferLeadershipSteps(subject, [ordinal]),
        deletePodsStep([pod]),
        awaitHealthyStep(subject, { pod: other?.name }),
      ];
    },
  };
}
