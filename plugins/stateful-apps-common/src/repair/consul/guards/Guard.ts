import { GuardResult, RepairGuard } from '../../../model';
import { RepairFacts } from '../facts/RepairFacts';

/**
 * A precheck. `check` returns `undefined` if it does not apply to this repair.
 *
 * @internal
 */
export interface Guard {
  name: RepairGuard;
  check(facts: RepairFacts): Omit<GuardResult, 'guard'> | undefined;
}
