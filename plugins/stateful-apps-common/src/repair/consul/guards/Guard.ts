import { GuardResult, RepairGuard } from '../../../model';
import { RepairFacts } from '../facts/RepairFacts';

/** What a guard finds; `undefined` where it does not apply to this repair. @internal */
export interface Guard {
  name: RepairGuard;
  check(facts: RepairFacts): Omit<GuardResult, 'guard'> | undefined;
}
