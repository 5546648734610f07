import { updatesAtOnce } from '../assess/rollout';
import { quote } from '../lib/shell';
import { StatefulSetFacts } from '../model';
import { AdviceCase } from './AdviceCheck';

/** Whether the set is to have several pods; what keeps pods apart or one at a time matters only then. @internal */
export function isReplicated({ set }: AdviceCase): boolean {
  return set.replicas > 1;
}

/** The names of the pods that are wanted, the lowest ordinal first, as words of a shell. @internal */
export function podNameArguments({ context }: AdviceCase): string {
  return context.slots
    .flatMap(({ role, name }) => (role === 'replica' ? [quote(name)] : []))
    .join(' ');
}

/** What a change of the pod template does to the pods. @internal */
export function describeRolloutEffect(set: StatefulSetFacts): string {
  const atOnce = updatesAtOnce(set);
  const pace =
    atOnce > 1 ? `${atOnce} at a time (maxUnavailable)` : 'one by one';
  return set.updateStrategy === 'OnDelete'
    ? 'A pod gets it when it is deleted (update strategy OnDelete).'
    : `All pods are replaced ${pace}.`;
}
