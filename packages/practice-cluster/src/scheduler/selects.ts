import { matchesSelector } from '../machinery/matchesSelector';
import { KubeObject } from '../types';

/** Whether a term of `holder`'s pod affinity is about `target`. */
export function selects(
  term: any,
  holder: KubeObject,
  target: KubeObject,
): boolean {
  const namespaces = term.namespaces ?? [holder.metadata.namespace];
  return (
    namespaces.includes(target.metadata.namespace) &&
    matchesSelector(term.labelSelector, target.metadata.labels)
  );
}
