import { AppInputs, RepairRun } from '../../common';

/** What a step waits for. */
export interface Condition {
  /**
   * Whether the condition is met or can never be met, with a message that
   * describes the state.
   */
  check(
    inputs: AppInputs,
    run: RepairRun,
  ): { isMet: boolean; isHopeless?: boolean; sentence: string };
  /** How long to wait for the condition. */
  limitMs: number;
}
