import { ConsulFinding } from '../../assess/consul/assessConsul';
import { AssessContext } from '../../assess/context/AssessContext';
import { Rollout } from '../../assess/rollout';
import { AdviceSource } from '../../model';
import { LostServer } from './LostServer';
import { Survivor } from '../consul/facts/RepairFacts';

/** Everything that the guards and the steps of a repair look at. @internal */
export interface RepairFacts {
  context: AssessContext;
  consul: ConsulFinding;
  rollout: Rollout;
  /** The tool that makes the objects from a source of its own. */
  source?: AdviceSource;
  /** The furthest ahead first. */
  survivors: readonly Survivor[];
  /** Names of the pods whose servers answer and are empty. */
  newcomers: readonly string[];
  /** Names of the pods whose servers run and do not tell their log. */
  silent: readonly string[];
  lost: readonly LostServer[];
}
