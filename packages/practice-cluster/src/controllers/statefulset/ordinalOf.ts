import { KubeObject } from '../../types';

/**
 * The ordinal in a pod's name, or -1 if the name does not fit the StatefulSet.
 */
export function ordinalOf(set: KubeObject, pod: KubeObject): number {
  const prefix = `${set.metadata.name}-`;
  const rest = pod.metadata.name.slice(prefix.length);
  return pod.metadata.name.startsWith(prefix) && /^\d+$/.test(rest)
    ? Number(rest)
    : -1;
}
