import { AppUnderTest } from '../AppUnderTest';
import { Run } from '../Run';

/** A part of a run. */
export interface PlannedStage {
  /** The name for `--stages`. Several stages can share a name. */
  name: string;
  /**
   * `together`: runs concurrently with adjacent stages that also leave nodes,
   * storage and the API server intact. `alone`: disrupts one of these, or needs
   * all the CPU.
   */
  when: 'together' | 'alone';
  /** The apps that the stage requires. Concurrent stages never share an app. */
  apps: readonly AppUnderTest[];
  /** Set if the stage does not use the run's backend, whose probes would only add load. */
  hasOwnBackend?: true;
  /** Run in order. Later steps run even if an earlier one fails. */
  steps: ReadonlyArray<(run: Run) => Promise<void>>;
}
