import { forecastAllows, hasLeader, nobodyActs } from './guards';
import { podToReplace } from './podToReplace';
import { SmallCase } from './SmallCase';
import { SmallAnswer } from './SmallPlan';
import { awaitWhole, deletePods, handOver, warnOfElection } from './steps';

/** One pod is replaced by another; a leader hands over first. @internal */
export function restartPod(subject: SmallCase, ordinal: number): SmallAnswer {
  const pod = podToReplace(subject, ordinal);
  if ('guard' in pod) return pod;
  const { name } = pod;
  return {
    guards: [
      nobodyActs(subject),
      ...(subject.consul ? [hasLeader(subject)] : []),
      forecastAllows(subject, { type: 'delete-pods', ordinals: [ordinal] }),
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
        ...handOver(subject, [ordinal]),
        deletePods([pod]),
        awaitWhole(subject, { pod: other?.name }),
      ];
    },
  };
}
