import { RepairPlan } from '../../../../common';
import { Invariant } from './Violation';

/**
 * The safeguards of a repair besides its prechecks. Tests disable each to show
 * that it is needed.
 */
export interface Rules {
  /**
   * Actions carry the lock's fencing number, and an older number is refused.
   */
  checksFence: boolean;
  /** Actions target UIDs and container IDs, and do not touch other pods. */
  checksPins: boolean;
  /** A copy without `peers.info` is refused. */
  checksInfo: boolean;
  /** An approval that does not accept the plan's whole loss is refused. */
  checksConsent: boolean;
  /**
   * Invariants that are not checked, to reveal the violations that they mask.
   */
  ignores: readonly Invariant[];
  /** Modifies the plan before it is executed. */
  change?: (plan: RepairPlan) => RepairPlan;
}

export const RULES: Rules = {
  checksFence: true,
  checksPins: true,
  checksInfo: true,
  checksConsent: true,
  ignores: [],
};
