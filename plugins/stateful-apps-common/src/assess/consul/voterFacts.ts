import { Evidence } from '../../model';
import { AssessContext } from '../context/AssessContext';
import { ConsulFinding } from './assessConsul';
import { configurationFact } from './configurationFact';
import { RosterEntry } from './RosterEntry';

/** As many as a reader takes in. */
const VOTERS = 5;

/** Voters as the raft configuration names them, and what has become of each. @internal */
export function voterFacts(
  context: AssessContext,
  consul: ConsulFinding,
  voters: readonly RosterEntry[],
): Evidence[] {
  return voters.slice(0, VOTERS).map(entry => {
    const { name, raft } = entry;
    const fate = consul.serverStatuses.get(entry);
    const value = `voter ${name} at ${raft?.address}; it is ${fate}`;
    return configurationFact(context, consul, value);
  });
}
