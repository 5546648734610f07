import { quote, StatefulSetFacts } from '../common';
import { replacesUnavailable } from '../status/rollout/replacement';
import { updatesAtOnce } from '../status/rollout/rollout';
import { AdviceCase } from './AdviceCheck';

/**
 * Whether there are several replicas. Anti-affinity and disruption budgets
 * matter only then.
 */
export function isReplicated({ set }: AdviceCase): boolean {
  return set.replicas > 1;
}

/** The names of the desired pods as shell words, lowest ordinal first. */
export function podNameArguments({ context }: AdviceCase): string {
  return context.slots
    .flatMap(({ role, name }) => (role === 'replica' ? [quote(name)] : []))
    .join(' ');
}

/** What a change of the pod template does to the pods. */
export function describeRolloutEffect(set: StatefulSetFacts): string {
  const atOnce = updatesAtOnce(set);
  const pace =
    atOnce > 1 ? `${atOnce} at a time (maxUnavailable)` : 'one by one';
  const early =
    set.minReadySeconds > 0
      ? `, or have been ready for less than ${set.minReadySeconds} s,`
      : '';
  const unready =
    replacesUnavailable(set) && set.replicas > 1
      ? ` From Kubernetes 1.37, pods that are not ready${early} are replaced all at once.`
      : '';
  return set.updateStrategy === 'OnDelete'
    ? 'The change applies to a pod when you delete it (update strategy OnDelete).'
    : `All pods are replaced ${pace}.${unready}`;
}
