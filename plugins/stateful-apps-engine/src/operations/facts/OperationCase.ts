import {
  AdviceSource,
  AppInputs,
  GuardResult,
  LossStatement,
  OperationKind,
  PlanFacts,
  RepairGuard,
  RepairPlan,
  RepairRun,
  RepairStep,
  RequestOf,
} from '../../common';
import { createForecastCase, ForecastCase } from '../../forecast/ForecastCase';
import { planRollout, Rollout } from '../../status/rollout/rollout';
import { findSource } from '../../status/source/findSource';
import { gatherRepairFacts } from './gatherRepairFacts';
import { Survivor } from './RepairFacts';

export type Fact = keyof PlanFacts;

/** The inputs of a maintenance operation's plan, with the facts `N` that were read for it. */
export interface OperationCase<N extends Fact = never> extends ForecastCase {
  facts: { [K in N]: PlanFacts[K] | undefined };
  rollout: Rollout;
  /** The tool that manages the StatefulSet, such as Argo CD. */
  source?: AdviceSource;
  /**
   * The responding Consul servers that have data; empty for other apps. Sorted
   * by ordinal, because the longest log changes with every write and the plan
   * must stay the same until it is approved.
   */
  servers: readonly Survivor[];
}

/** The loss that an operation describes itself. */
export interface StatedLoss extends LossStatement {
  /** The PVCs that the sentence covers. The judge adds any others that the steps lose. */
  claims?: string[];
}

/** The plan of a maintenance operation. */
export interface OperationPlan extends Pick<
  RepairPlan,
  'untouched' | 'notes' | 'risks' | 'finishes' | 'snapshotName' | 'followUp'
> {
  loss?: StatedLoss;
  /** Set if no majority or PDB is left to keep, so that only the start of its pods is judged. */
  isRecovery?: true;
  /** Set if it completes an earlier run's change of the StatefulSet: what the source must get. It continues a sentence that names the source. */
  earlierInSource?: string[];
  /** Whether a pod that several PDBs keep from being evicted is deleted, if each PDB allows that. */
  allowsSeveralBudgets?: boolean;
  /** Only its own prechecks. `judgePlan` derives the others from the steps. */
  guards: GuardResult[];
  /** The purpose of the operation. */
  why: string;
  /** Called even if a precheck other than `Applies` fails. */
  steps(): RepairStep[];
}

/** A plan, or the failed precheck that makes the operation inapplicable. */
export type OperationResult = OperationPlan | GuardResult;

/** The behaviour of a maintenance operation. `OPERATIONS` has its plain data, which the browser loads too. */
export interface Planner<
  K extends OperationKind = OperationKind,
  N extends Fact = Fact,
> {
  /** The facts that the backend reads for its plan. */
  needs: readonly N[];
  /** What its run is doing, as the start of a sentence. */
  activity: string;
  plan: (
    subject: OperationCase<NoInfer<N>>,
    request: RequestOf<K>,
  ) => OperationResult;
  /** What its run has achieved once all steps are done. */
  result(run: RepairRun, request: RequestOf<K>): string;
}

/** Types a planner, so that its `plan` gets only the facts that it `needs`. */
export function definePlanner<K extends OperationKind, N extends Fact = never>(
  _operation: K,
  planner: Planner<NoInfer<K>, N>,
): Planner<K> {
  return planner;
}

export function createOperationCase(
  inputs: AppInputs & Partial<PlanFacts>,
): OperationCase<Fact> {
  const subject = createForecastCase(inputs);
  const source = findSource(inputs.statefulSet)?.source;
  return {
    ...subject,
    facts: inputs as PlanFacts,
    rollout: planRollout(subject.context),
    ...(source && { source }),
    servers: (gatherRepairFacts(inputs)?.survivors ?? [])
      .filter(it => !it.isLogHidden)
      .sort((a, b) => a.ordinal - b.ordinal),
  };
}

export function failedGuard(
  guard: RepairGuard,
  sentence: string,
  more: Partial<
    Pick<
      GuardResult,
      'evidence' | 'command' | 'outcome' | 'next' | 'isUnchanged' | 'hosts'
    >
  > = {},
): GuardResult {
  return { guard, outcome: 'fail', sentence, evidence: [], ...more };
}

/** The version of Consul that a server reports for itself. */
export function versionOf(
  { consul }: OperationCase,
  { ordinal }: Survivor,
): string | undefined {
  return consul?.views.find(({ slot }) => slot.ordinal === ordinal)?.probe
    .build;
}
