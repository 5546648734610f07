import { ClaimFacts, RepairStep } from '../../../model';
import { shellCommand } from '../../../lib/shell';

/** Before its pod: the next pod would take it as it is. @internal */
export function deleteClaimStep(
  { name, namespace, uid }: ClaimFacts,
  sentence: string,
): RepairStep {
  return {
    sentence,
    commands: [
      shellCommand`kubectl -n ${namespace} delete pvc ${name} --wait=false`,
    ],
    expects: 'It is Terminating, and gone once no pod uses it.',
    isPointOfNoReturn: true,
    action: { type: 'delete-claim', claim: name, claimUid: uid },
  };
}
