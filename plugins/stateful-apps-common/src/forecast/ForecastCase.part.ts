import { ConsulFinding } from '../assess/consul/assessConsul';
import { OutsideServer } from '../assess/consul/outsideServers';
import { AssessContext } from '../assess/context/AssessContext';
import { AppView, IdentityView } from '../model';

/** What a forecast starts from: the app as it is now. @internal */
export interface ForecastCase {
  context: AssessContext;
  view: AppView;
  /** The present identities by their ordinals. */
  identities: ReadonlyMap<number, IdentityView>;
  /** Consul as the assessment finds it; left out for other kinds. */
  consul?: ConsulFinding;
  /** Voters of the same Consul cluster that this StatefulSet does not run. */
  outside: readonly OutsideServer[];
}
