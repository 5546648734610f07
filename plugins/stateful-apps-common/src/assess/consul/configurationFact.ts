import { Evidence } from '../../model';
import { evidence } from '../checks/check';
import { AssessContext } from '../context/AssessContext';
import { ConsulFinding } from './assessConsul';

/**
 * A fact from the raft configuration that the quorum is counted by, under the
 * name of the server that tells it. Where none does, it is what we remember.
 *
 * @internal
 */
export function configurationFact(
  { inputs, set }: AssessContext,
  { countedBy }: ConsulFinding,
  value: string,
): Evidence {
  return countedBy
    ? evidence(
        `Consul/${countedBy.slot.name}`,
        '/v1/operator/raft/configuration',
        value,
        countedBy.probe.at,
      )
    : evidence(
        `StatefulSet/${set.name}`,
        'raft configuration, as last told',
        value,
        inputs.raft?.highest.at,
      );
}
