import { OutsideServer } from '../assess/consul/outsideServers';
import { AssessContext } from '../assess/context/AssessContext';
import { AdviceSource, AppKindName, ConsulTraits, ObjectRef } from '../model';

/** What every check looks at. @internal */
export interface AdviceCase {
  context: AssessContext;
  set: AssessContext['set'];
  /** Of Consul's servers, where the set runs them. */
  consul?: ConsulTraits;

  /** Voters of the same Consul cluster that this StatefulSet does not run. */
  outside: readonly OutsideServer[];
  /** The size of the Consul cluster: the replicas that vote, and the outside servers. */
  voters: number;
  source?: AdviceSource;
  /** The StatefulSet as the target of a patch. */
  object: ObjectRef;
  /** The StatefulSet as evidence names it. */
  name: string;
  kind: AppKindName;
}
