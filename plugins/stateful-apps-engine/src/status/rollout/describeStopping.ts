import { listFirst, listNames, PodFacts } from '../../common';

/** The containers whose preStop hook can still delay the end of a pod. */
export function hookedContainers({ containers }: PodFacts): string[] {
  return containers.flatMap(({ name, hasPreStop, state }) =>
    hasPreStop && state === 'running' ? name : [],
  );
}

/**
 * Names the terminating pods among `pods`, their preStop hooks and their latest
 * deadline. Empty if none is terminating.
 *
 * @internal
 */
export function describeStopping(
  pods: readonly PodFacts[],
  now: string,
): string {
  const stopping = pods.filter(it => it.deletionTimestamp);
  if (stopping.length === 0) return '';
  const names = listFirst(stopping.map(it => it.name).sort());
  const hooks = listNames([...new Set(stopping.flatMap(hookedContainers))]);
  const deadline = stopping
    .map(it => it.deletionTimestamp!)
    .sort()
    .at(-1)!;
  const end =
    Date.parse(deadline) > Date.parse(now)
      ? `Kubernetes kills what still runs at ${deadline}.`
      : `The grace period ended at ${deadline}.`;
  return `Waiting for ${names} to stop${hooks && `, after the preStop hook of container ${hooks}`}. ${end}`;
}
