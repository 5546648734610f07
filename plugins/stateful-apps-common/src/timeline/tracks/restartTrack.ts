import { evidence } from '../../assess/checks/check';
import { PodFacts } from '../../model';
import { isKnown } from '../isKnown';
import { Track } from '../Track';

/** Also of init containers that have ended, unlike kubectl's count: one that fell would be told as a restart. */
function restartsOf(pod: PodFacts): number {
  return pod.containers.reduce((sum, it) => sum + it.restartCount, 0);
}

/** The first of each doubling: a container that crashes for days must not crowd out all else. */
function milestone(restarts: number): number {
  return restarts === 0 ? 0 : 2 ** Math.floor(Math.log2(restarts));
}

function lastEnd({ containers }: PodFacts) {
  const ended = containers.filter(it => it.lastTermination);
  return ended.reduce<(typeof ended)[number] | undefined>(
    (last, it) =>
      (it.lastTermination?.finishedAt ?? '') >=
      (last?.lastTermination?.finishedAt ?? '')
        ? it
        : last,
    undefined,
  );
}

/** Containers that ended and were started again in the same pod. @internal */
export const restartTrack: Track = {
  name: 'restarts',
  read({ inputs, pods }) {
    if (!isKnown(inputs, 'pods')) return undefined;
    return new Map(
      [...pods].map(([ordinal, pod]) => [
        String(ordinal),
        `${pod.uid} ${milestone(restartsOf(pod))}`,
      ]),
    );
  },
  describe({ subject, to }, { pods }) {
    const ordinal = Number(subject);
    const pod = pods.get(ordinal);
    if (!pod || !to || to.endsWith(' 0')) return undefined;
    const count = restartsOf(pod);
    const container = lastEnd(pod);
    const { reason = 'unknown', exitCode } = container?.lastTermination ?? {};
    const times = count === 1 ? 'once' : `${count} times`;
    const why = container
      ? ` ${container.name} ended last: ${reason}${
          exitCode === undefined ? '' : `, exit code ${exitCode}`
        }.`
      : '';
    return {
      lane: 'identity',
      ordinal,
      reason: 'ContainerRestarted',
      sentence: `Containers of ${pod.name} have restarted ${times} by now.${why}`,
      evidence: [
        evidence(
          `Pod/${pod.name}`,
          pod.containers.some(it => it.init && it.restartCount > 0)
            ? 'status.{initContainerStatuses,containerStatuses}.restartCount'
            : 'status.containerStatuses.restartCount',
          count,
          container?.lastTermination?.finishedAt,
        ),
      ],
    };
  },
};
