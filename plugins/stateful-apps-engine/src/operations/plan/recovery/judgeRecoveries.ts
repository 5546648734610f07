import {
  AppInputs,
  AppView,
  asSentence,
  hasRecovery,
  RecoveryCheck,
  RecoveryResult,
} from '../../../common';
import { judgeWrites, WriteJudgement } from '../../judge/dryRuns/judgeWrites';
import { DryRuns, whyUnanswered } from '../../steps/writes/PlannedWrite';
import { RecoveryPlan } from './planRecoveries';

/** A planned recovery, and the cluster's answers about it. */
export interface RecoveryTrial extends RecoveryPlan {
  dryRuns: DryRuns;
  /** The RBAC permissions, commands and tokens that an approval requires: what is missing, or why that is unknown. */
  access: {
    missing?: string;
    unknown?: string;
    /** What could not be read although the cluster answered. */
    unread?: string;
  };
}

/** Why the recovery check does not run for an app now. */
export function whyNoRecoveryCheck(view: AppView): string | undefined {
  if (!hasRecovery(view))
    return 'The check covers Consul clusters, and apps with volume snapshots to restore.';
  if (view.set.replicas === 0 && view.kind === 'consul')
    return 'The check requires running servers.';
  return view.verdict.state === 'healthy' && !view.operation
    ? undefined
    : 'The check runs only while the app is healthy and no operation is running.';
}

function isUnanswered({ dryRuns, access }: RecoveryTrial): boolean {
  return Boolean(access.unknown ?? whyUnanswered(dryRuns));
}

function resultOf(
  trial: RecoveryTrial,
  writes: WriteJudgement,
): RecoveryResult {
  const { scenario, inconclusive, leftOut, access } = trial;
  const { guard, podRejection, warning } = writes;
  const rejection = guard?.outcome === 'fail' ? guard.sentence : undefined;
  // A recovery that is manual anyway does not depend on this plugin's writes. It does need new pods.
  const found = inconclusive
    ? podRejection && rejection
    : (trial.obstacle ?? rejection ?? access.missing);
  const notChecked = [
    inconclusive,
    trial.lacks,
    access.unread,
    access.unknown &&
      `Whether the repair credential and the tokens work. ${asSentence(access.unknown)}`,
    ...writes.notChecked,
    ...leftOut,
    'Whether new pods find a node and can pull their image.',
  ].flatMap(sentence => sentence || []);
  if (found) {
    const obstacle = asSentence(found);
    return { scenario, outcome: 'blocked', obstacle, notChecked };
  }
  if (warning && (podRejection || !inconclusive))
    return { scenario, outcome: 'not-checked', obstacle: warning, notChecked };
  const isOpen =
    inconclusive ||
    trial.lacks ||
    access.unread ||
    !guard ||
    isUnanswered(trial);
  return { scenario, outcome: isOpen ? 'not-checked' : 'passed', notChecked };
}

/** Combines the prechecks and the cluster's answers into one result per recovery. */
export function judgeRecoveries(
  { ref, now, recovery: last }: AppInputs,
  trials: readonly RecoveryTrial[],
): RecoveryCheck {
  const judged = trials.map(it =>
    judgeWrites(ref, it.dryRuns, { ...it.plan, isTrial: true }),
  );
  const { podRejection } = judged.find(it => it.podRejection) ?? {};
  const scenarios = trials.map((trial, index) => {
    const result = resultOf(trial, judged[index]);
    const { outcome, obstacle } =
      last?.scenarios.find(it => it.scenario === trial.scenario) ?? {};
    if (!isUnanswered(trial)) return result;
    // Silence does not show that an obstacle is gone.
    const kept = outcome &&
      obstacle &&
      !result.obstacle && { outcome, obstacle };
    return { ...result, ...kept, isUnanswered: true as const };
  });
  return { checkedAt: now, scenarios, ...(podRejection && { podRejection }) };
}
