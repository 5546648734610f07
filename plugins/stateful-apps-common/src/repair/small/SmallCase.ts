import { Rollout } from '../../assess/rollout';
import { ForecastCase } from '../../forecast/ForecastCase.part';
import { AdviceSource } from '../../model';
import { Survivor } from '../consul/facts/RepairFacts';

/** An app with all that a small repair of it looks at. @internal */
export interface OperationCase extends ForecastCase {
  rollout: Rollout;
  /** The tool that makes the objects from a source of its own. */
  source?: AdviceSource;
  /**
   * Consul's servers that answer and have data, by their ordinals; empty for
   * other apps. While clients write, who has the longest log is another one with
   * each answer, and the plan that is approved has to be the one that was read.
   */
  servers: readonly Survivor[];
}
