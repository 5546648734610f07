import { updatesAtOnce } from '../assess/identities/updatesAtOnce';
import { StatefulSetFacts } from '../model';

/** What a change of the pod template does to the pods. @internal */
export function describeRolloutEffect(set: StatefulSetFacts): string {
  const atOnce = updatesAtOnce(set);
  const pace =
    atOnce > 1 ? `${atOnce} at a time (maxUnavailable)` : 'one by one';
  return set.updateStrategy === 'OnDelete'
    ? 'A pod gets it when it is deleted (update strategy OnDelete).'
    : `All pods are replaced ${pace}.`;
}
