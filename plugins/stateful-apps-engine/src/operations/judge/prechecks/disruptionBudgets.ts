import {
  DisruptionBudgetFacts,
  GuardResult,
  listFirst,
  listNames,
  matchesLabels,
  RepairStep,
  shellCommand,
} from '../../../common';
import { IdentitySlot } from '../../../status/context';
import { isLive, unknownReason } from '../../../status/contextQueries';
import { evidence } from '../../../status/evidence';
import { isReady } from '../../../status/identityState';
import { assessPatroni, patronictl } from '../../../status/replication/patroni';
import { whyRoleIsProtected } from '../../../status/replication/roles';
import { successorsOf } from '../../../status/replication/succession';
import { updatesAtOnce } from '../../../status/rollout/rollout';
import {
  describeFailedCount,
  isUnpaced,
  permanentLimit,
} from '../../../status/workload';
import { RiskFinding } from '../riskRules';
import { Finding, isUp, JudgedApp, Round } from '../Round';
import { budgetCheck, recountBudget, refreshHint } from './overlappingBudgets';

/** A PDB counts only ready pods, and a server that is down has nothing left to protect. */
function isProtected(app: JudgedApp, slot: IdentitySlot): boolean {
  return slot.pod !== undefined && isReady(slot.pod) && isUp(app, slot);
}

function budgetsOf({ context }: JudgedApp, { pod }: IdentitySlot) {
  return context.inputs.disruptionBudgets.filter(budget =>
    matchesLabels(budget, pod?.labels ?? {}),
  );
}

/** How many disruptions a round needs from a PDB that covers these pods. */
function neededFrom(
  { context }: JudgedApp,
  { replicas, isRolling }: Round,
  { minAvailable }: DisruptionBudgetFacts,
  covered: number,
): number {
  if (isRolling) return Math.min(covered, updatesAtOnce(context.set));
  // Any other limit is relative to the replica count, and shrinks with it.
  const isAbsolute = minAvailable !== undefined && !minAvailable.endsWith('%');
  return replicas === undefined || isAbsolute ? covered : 0;
}

/** Restoring all replicas is an outage that the owner chooses, like scaling to zero. */
function isPlannedOutage(
  { context }: JudgedApp,
  { isRestore, stopped }: Round,
): boolean {
  return (
    isRestore === true &&
    context.slots.every(
      slot =>
        slot.role !== 'replica' ||
        stopped.some(it => it.ordinal === slot.ordinal),
    )
  );
}

/** The PDBs that a planned outage exceeds. */
export function disruptionBudgetRisk(
  app: JudgedApp,
  rounds: readonly Round[],
): RiskFinding | undefined {
  const slots = rounds
    .flatMap(round => (isPlannedOutage(app, round) ? round.stopped : []))
    .filter(slot => isProtected(app, slot));
  const exceeded = app.context.inputs.disruptionBudgets.filter(
    budget =>
      slots.filter(slot => budgetsOf(app, slot).includes(budget)).length >
      budget.disruptionsAllowed,
  );
  return exceeded.length > 0
    ? {
        sentence: `All replicas stop together, which PodDisruptionBudget ${listNames(exceeded.map(it => it.name))} does not allow. The app is down until they are ready again. The PDB is not changed.`,
      }
    : undefined;
}

function whyRefused(app: JudgedApp, round: Round): string | undefined {
  const slots = round.stopped.filter(slot => isProtected(app, slot));
  for (const budget of app.context.inputs.disruptionBudgets) {
    const covered = slots.filter(slot => budgetsOf(app, slot).includes(budget));
    const needed = neededFrom(app, round, budget, covered.length);
    const overlaps = covered.some(slot => budgetsOf(app, slot).length > 1);
    const allowed = overlaps
      ? recountBudget(app.context, budget)
      : budget.disruptionsAllowed;
    if (needed <= allowed) continue;
    const failed = describeFailedCount(budget);
    if (failed) return `${failed.sentence} ${failed.remedy}`;
    const role = whyRoleIsProtected(app.context, budget);
    if (role)
      return `${role} To restart all pods, restart each from its menu while it lacks that role.`;
    const { set } = app.context;
    const limit = permanentLimit(budget, set);
    if (limit) {
      const chart =
        set.app.kind === 'consul' && budget.maxUnavailable
          ? " With HashiCorp's chart, set server.disruptionBudget.enabled to false."
          : '';
      return `PodDisruptionBudget ${budget.name} never allows a disruption (${limit}), even if all pods are ready. Change it to maxUnavailable: 1, or remove it.${chart}`;
    }
    if (round.keptClaims.length > 0 && needed > 1) {
      return `PodDisruptionBudget ${budget.name} does not allow stopping ${needed} pods together. Choose a set that has all replicas or, if the replicas are independent, restore them one by one.`;
    }
    const isAllReady = app.context.slots.every(
      ({ pod }) => pod && isReady(pod) && !pod.deletionTimestamp,
    );
    if (isAllReady && budget.countsEviction && needed === 1)
      return `PodDisruptionBudget ${budget.name} allows no disruption, because Kubernetes still counts an earlier eviction. That ends by itself in about two minutes, so try again then.`;
    const hasUnready = !isAllReady || (budget.expectedPods ?? 0) > set.replicas;
    return `PodDisruptionBudget ${budget.name} allows ${allowed} ${allowed === 1 ? 'disruption' : 'disruptions'}, but stopping ${listFirst(covered.map(({ name }) => name))} requires ${needed}. ${
      hasUnready || allowed === 0
        ? 'Get all of its pods ready'
        : 'Stop fewer pods'
    }, or change the PDB.${overlaps ? refreshHint(budget) : ''}`;
  }
  if (
    round.isRolling ||
    round.replicas !== undefined ||
    app.allowsSeveralBudgets
  )
    return undefined;
  const shared = slots.find(slot => budgetsOf(app, slot).length > 1);
  return (
    shared &&
    `Kubernetes cannot evict ${shared.name}, because several PodDisruptionBudgets cover it: ${listNames(budgetsOf(app, shared).map(({ name }) => name))}. Keep only one.`
  );
}

/**
 * Checks every PDB that covers a stopped pod. The StatefulSet controller and a
 * pod deletion both ignore PDBs.
 */
export function checkDisruptionBudgets(
  app: JudgedApp,
  allRounds: readonly Round[],
): Finding {
  const { context } = app;
  const rounds = allRounds.filter(
    it => !it.isForced && !isPlannedOutage(app, it),
  );
  const slots = rounds.flatMap(({ stopped }) =>
    stopped.filter(slot => isProtected(app, slot)),
  );
  if (slots.length === 0) return {};
  const notChecked = isLive(context, 'poddisruptionbudgets')
    ? []
    : [
        `PodDisruptionBudgets: ${unknownReason(context, 'poddisruptionbudgets')}.`,
      ];
  const budgets = [...new Set(slots.flatMap(slot => budgetsOf(app, slot)))];
  if (budgets.length === 0) return { notChecked };
  const names = budgets.map(({ name }) => name);
  const refusal = rounds.map(round => whyRefused(app, round)).find(Boolean);
  const { primary, members = [] } = assessPatroni(context) ?? {};
  const successor =
    refusal &&
    budgets.some(it => whyRoleIsProtected(context, it)) &&
    successorsOf(members).at(0);
  const guard: GuardResult = {
    guard: 'DisruptionAllowed',
    outcome: refusal ? 'fail' : 'pass',
    sentence:
      refusal ??
      `PodDisruptionBudget ${listNames(names)} ${
        isUnpaced(context.set)
          ? 'allows it, but counts a pod as ready as soon as it starts'
          : 'stays met'
      }.`,
    evidence: budgets.map(({ name, disruptionsAllowed }) =>
      evidence(
        `PodDisruptionBudget/${name}`,
        'status.disruptionsAllowed',
        disruptionsAllowed,
      ),
    ),
    command:
      primary && successor
        ? patronictl(
            context,
            primary.slot,
            'switchover',
            '--candidate',
            successor.slot.name,
          )
        : shellCommand`kubectl -n ${context.set.namespace} get pdb ${names}`,
  };
  return { guard, notChecked };
}

/** `kubectl delete pod` ignores PDBs, so a dry run of the eviction comes first. */
function evictionCheck(namespace: string | undefined, name: string): string {
  const eviction = JSON.stringify({
    apiVersion: 'policy/v1',
    kind: 'Eviction',
    metadata: { name },
    deleteOptions: { dryRun: ['All'] },
  });
  const path = `/api/v1/namespaces/${namespace}/pods/${name}/eviction`;
  return shellCommand`echo ${eviction} | kubectl create --raw ${path} -f -`;
}

/**
 * Makes a step evict its pods if any of them is up. A pod that is down is
 * deleted, because an unmet PDB would refuse its eviction indefinitely. So is a
 * pod under several PDBs, which Kubernetes never evicts.
 */
export function withEviction(app: JudgedApp, step: RepairStep): RepairStep {
  const { action, commands } = step;
  if (action?.type !== 'delete-pods') return step;
  if (action.gracePeriodSeconds !== undefined) return step;
  const { set, slots } = app.context;
  const evicted = slots.filter(
    slot =>
      action.pods.some(({ pod }) => pod === slot.name) &&
      isProtected(app, slot),
  );
  if (evicted.length === 0) return step;
  const several = evicted
    .map(slot => budgetsOf(app, slot))
    .find(it => it.length > 1);
  const checks =
    several?.map(budgetCheck) ??
    evicted
      .filter(slot => budgetsOf(app, slot).length > 0)
      .map(({ name }) => evictionCheck(set.namespace, name));
  const [deletion, ...others] = commands;
  return {
    ...step,
    commands: [[...checks, deletion].join(' && '), ...others],
    action: several ? action : { ...action, evict: true },
  };
}
