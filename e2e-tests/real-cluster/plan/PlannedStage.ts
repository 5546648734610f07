import { AppUnderTest } from '../AppUnderTest';
import { Run } from '../Run';

/** A part of a run. */
export interface PlannedStage {
  /** As `--stages` names it; several may have one name. */
  name: string;
  /**
   * `together`: beside its neighbours in the plan that leave nodes, storage and
   * the API server alone, too. `alone`: it takes these, which are everybody's, or
   * needs the processors to itself.
   */
  when: 'together' | 'alone';
  /** Apps that have to be there; no two stages that run together have the same. */
  apps: readonly AppUnderTest[];
  /** One after the other; where one fails, the next ones are tried all the same. */
  steps: ReadonlyArray<(run: Run) => Promise<void>>;
}
