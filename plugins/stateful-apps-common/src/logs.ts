import { ContainerFacts, PodFacts } from './model';

/** One run of a container whose log can be read. @public */
export interface LogSource {
  /** Another one after each restart. */
  id: string;
  pod: string;
  podUid: string;
  container: string;
  /** Left out for the run before the last restart. */
  containerId?: string;
  isRunning: boolean;
  startedAt?: string;
}

/**
 * The containers whose logs can be read: those that run or have run, or with
 * `previous` the runs before the last restart of each. In the order of
 * ordinals, then of the pod's specification.
 *
 * @public
 */
export function logSourcesOf(
  pods: readonly PodFacts[],
  { previous }: { previous: boolean },
): LogSource[] {
  const sourceOf = previous ? previousRun : presentRun;
  return [...pods]
    .sort((a, b) => (a.ordinal ?? Infinity) - (b.ordinal ?? Infinity) || 0)
    .flatMap(pod =>
      pod.containers.flatMap(container => {
        const about = {
          pod: pod.name,
          podUid: pod.uid,
          container: container.name,
        };
        const run = sourceOf(container);
        if (!run) return [];
        const { key, ...facts } = run;
        return {
          id: `${pod.uid}/${container.name}/${key}`,
          ...about,
          ...facts,
        };
      }),
    );
}

function presentRun({ containerId, state, startedAt }: ContainerFacts) {
  if (!containerId) return undefined;
  return {
    key: containerId,
    containerId,
    isRunning: state === 'running',
    ...(startedAt && { startedAt }),
  };
}

function previousRun({ lastTermination, restartCount }: ContainerFacts) {
  return lastTermination && { key: String(restartCount), isRunning: false };
}
