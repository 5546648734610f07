import {
  asStatement,
  GuardResult,
  LossStatement,
  RepairGuard,
  RepairRisk,
  RepairStep,
  RunStatement,
} from '../../common';
import { whyStrategyRefuses } from '../../status/rollout/rollout';
import { showPodsCommand } from '../facts/commands';
import { failedGuard, OperationCase, StatedLoss } from '../facts/OperationCase';
import { lossOf } from './lossOf';
import { notesOf } from './notes';
import { checkRecoveryStart, checkStart } from './prechecks/canStart';
import { checkCopies } from './prechecks/copies';
import { checkDataKept } from './prechecks/dataKept';
import {
  checkDisruptionBudgets,
  withEviction,
} from './prechecks/disruptionBudgets';
import { noteEarlyRollback } from './prechecks/earlyRollout';
import { checkMajority } from './prechecks/majority';
import { checkPrimaryKept } from './prechecks/primary';
import { unreadAutoscalers } from './risks/fieldOwners';
import { uncheckedPlacements } from './risks/nodeFit';
import { risksOf } from './risks/risks';
import { Finding, JudgedApp, Round, roundsOf } from './Round';

/** One question that is asked of every plan. */
export interface SharedCheck {
  guard: RepairGuard;
  check(subject: OperationCase, rounds: readonly Round[]): Finding;
}

/** In order: the first that fails is the plan's `refusedBy`. */
export const SHARED_CHECKS: readonly SharedCheck[] = [
  { guard: 'DataKept', check: checkDataKept },
  { guard: 'OthersHaveData', check: checkCopies },
  { guard: 'PrimaryKept', check: checkPrimaryKept },
  { guard: 'QuorumKept', check: checkMajority },
  { guard: 'DisruptionAllowed', check: checkDisruptionBudgets },
  { guard: 'CanStart', check: checkStart },
];

/** What follows from a plan's steps. */
export interface Judgement {
  guards: GuardResult[];
  notChecked: string[];
  risks: RepairRisk[];
  notes: RunStatement[];
  loss?: LossStatement;
  /** The steps, with evictions in place of deletions wherever a PDB may apply. */
  steps: RepairStep[];
}

function checkStrategy(
  { context }: OperationCase,
  steps: readonly RepairStep[],
  rounds: readonly Round[],
): Finding {
  const why = whyStrategyRefuses(context.set);
  const changesTemplate =
    rounds.some(it => it.isRolling) ||
    steps.some(
      ({ action }) =>
        action?.type === 'set-strategy' || action?.type === 'recreate-set',
    );
  return why && changesTemplate
    ? {
        guard: failedGuard(
          'Applies',
          `${why} Restarting single pods works with any strategy.`,
        ),
      }
    : {};
}

/**
 * Derives the prechecks, risks and loss of a maintenance operation from the
 * effects of its steps.
 *
 * @param stated - The loss that the operation itself describes.
 */
export function judgePlan(
  subject: OperationCase & JudgedApp,
  steps: readonly RepairStep[],
  stated?: StatedLoss,
  checks = SHARED_CHECKS,
): Judgement {
  const rounds = roundsOf(
    subject.context,
    steps.map(({ action }) => action),
  );
  const findings: Finding[] = [
    checkStrategy(subject, steps, rounds),
    ...checks.map(({ check }) => check(subject, rounds)),
    { notChecked: unreadAutoscalers(subject, rounds) },
    { notChecked: uncheckedPlacements(subject, rounds) },
  ];
  return {
    guards: findings.flatMap(({ guard }) => guard ?? []),
    notChecked: [...new Set(findings.flatMap(it => it.notChecked ?? []))],
    risks: risksOf(subject, rounds),
    notes: [
      ...notesOf(subject, rounds),
      ...noteEarlyRollback(subject, rounds),
    ].map(asStatement),
    loss: lossOf(subject, rounds, stated),
    steps: steps.map(step => withEviction(subject, step)),
  };
}

/**
 * Judges a recovery from quorum loss. No majority or PDB is left to keep, and
 * its own steps save the data first, so only the start of its pods is checked.
 *
 * @returns the precheck that refuses it, if there is one.
 */
export function judgeRecovery(
  app: JudgedApp,
  steps: readonly RepairStep[],
): GuardResult | undefined {
  const actions = steps.map(({ action }) => action);
  const refusal = checkRecoveryStart(app, roundsOf(app.context, actions));
  return refusal && { command: showPodsCommand(app.context.set), ...refusal };
}
