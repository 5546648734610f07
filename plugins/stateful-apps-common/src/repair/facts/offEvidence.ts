import { ANNOTATION_MACHINES_OFF } from '../../annotations';
import { evidence } from '../../assess/checks/check';
import { AssessContext } from '../../assess/context/AssessContext';
import { Evidence } from '../../model';
import { HostOffConfirmation } from './offWords';

/** Where a person's word stands. @internal */
export function hostOffEvidence(
  { set }: AssessContext,
  { node, outage, who }: HostOffConfirmation,
): Evidence {
  return evidence(
    `StatefulSet/${set.name}`,
    `metadata.annotations[${ANNOTATION_MACHINES_OFF}]`,
    `${node}@${outage} by ${who}`,
  );
}
