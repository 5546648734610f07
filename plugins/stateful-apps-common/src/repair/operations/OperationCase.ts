import { findSource } from '../../advise/source';
import { planRollout, Rollout } from '../../assess/rollout';
import { createForecastCase, ForecastCase } from '../../forecast/ForecastCase';
import {
  AdviceSource,
  AppInputs,
  GuardResult,
  RepairGuard,
  RepairPlan,
  RepairStep,
} from '../../model';
import { gatherRepairFacts } from '../consul/facts/gatherRepairFacts';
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

/** @internal */
export function createOperationCase(inputs: AppInputs): OperationCase {
  const subject = createForecastCase(inputs);
  const source = findSource(inputs.statefulSet)?.source;
  return {
    ...subject,
    rollout: planRollout(subject.context),
    ...(source && { source }),
    servers: [...(gatherRepairFacts(inputs)?.survivors ?? [])].sort(
      (a, b) => a.ordinal - b.ordinal,
    ),
  };
}

/** @internal */
export function failedGuard(
  guard: RepairGuard,
  sentence: string,
  more: Partial<Pick<GuardResult, 'evidence' | 'command' | 'outcome'>> = {},
): GuardResult {
  return { guard, outcome: 'fail', sentence, evidence: [], ...more };
}
