import { GuardResult, RepairPlan, RepairStep } from '../../model';

/** What a small repair comes to. @internal */
export interface OperationPlan extends Pick<RepairPlan, 'loss' | 'untouched'> {
  guards: GuardResult[];
  /** What it is good for. */
  why: string;
  /** Asked for only where all guards pass. */
  steps(): RepairStep[];
}

/** A plan, or the one thing that keeps it from making sense. @internal */
export type OperationResult = OperationPlan | GuardResult;
