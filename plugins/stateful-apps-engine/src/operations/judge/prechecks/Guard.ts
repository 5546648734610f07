import { AdviceReason, GuardResult, RepairGuard } from '../../../common';
import { RepairFacts } from '../../facts/RepairFacts';

/**
 * A precheck. `check` returns `undefined` if it does not apply to this repair.
 */
export interface Guard {
  name: RepairGuard;
  check(facts: RepairFacts): Finding | undefined;
}

interface Finding extends Omit<GuardResult, 'guard'> {
  /** Set if the owner can remove the cause before any outage, with the recommendations that name it. */
  standing?: {
    namedBy: AdviceReason[];
    /** Replaces the refusal, whose advice is for the outage. */
    sentence?: string;
    /** Set if empty servers form a cluster all the same, so that a backup can be restored. */
    isRebuildOnly?: boolean;
  };
}
