import {
  AppInputs,
  FailureMode,
  hasTrait,
  isQuorumRepair,
  isRestore,
  majorityOf,
  operationOf,
  ProbeErrorKind,
  reasonsWith,
  RepairAction,
  RepairRun,
  RepairStepRun,
  stepOf,
} from '../../common';
import { isLossAccepted } from '../../status/acceptedLoss';
import { Assessment } from '../../status/assessApp';
import { IdentityVerdict } from '../../status/checks/IdentityCheck';
import { AssessContext, IdentitySlot } from '../../status/context';
import { isReady } from '../../status/identityState';
import { totalLossOf } from '../../status/consul/raftMarks';
import { EXPECTED_DURATIONS } from '../../status/thresholds';
import { Effect } from '../steps/effects';
import { isRecovery } from '../steps/progress';
import { effectsOf, STEPS } from '../steps/STEPS';

/** How much later than the runner another backend replica can see the result of a step. */
export const SETTLE_MS = 15_000;

/** What the started steps of a run explain at the moment. */
export interface ExpectedEffects {
  /** Reasons of the app. */
  reasons: Set<FailureMode>;
  /** The replicas that are stopping or starting. */
  replaced: Set<number>;
  /** The replicas whose PVC is being replaced. */
  swapped: Set<number>;
  /** The replicas whose pods the run gives up with their dead hosts. */
  givenUp: Set<number>;
  /** Set if any member may lose sight of the leader. */
  isLeaderMoving: boolean;
  /** Set if Patroni's primary may have just changed. */
  isFailover: boolean;
}

/** The reasons that a replica passes through between two pods. */
const RETURNING: readonly FailureMode[] = [
  ...reasonsWith('awaits-facts'),
  'Forming',
  'LeaveCutShort',
  'Healing',
  'Scaling',
  'RollingUpdate',
];
/** The reasons that a recovery passes through until it has a leader. */
const BEFORE_ELECTION: readonly FailureMode[] = [
  'QuorumLost',
  'QuorumAway',
  ...reasonsWith('election-fails'),
  'QuorumUnknown',
];
/** What a working replica reports about the rest of its cluster. */
const SYMPTOMS: ReadonlySet<string> = new Set([
  'Electing',
  'LeaderJustElected',
  'LeaderNotSeen',
  'NoQuorum',
  'CannotJoin',
  'WithoutLeader',
]);

/** Failures of this plugin's own access, which no operation causes. */
const OWN_ACCESS_ERRORS: ReadonlySet<ProbeErrorKind> = new Set([
  'unauthorized',
  'forbidden',
  'tls',
]);

/** Whether a run changes pods, data or membership. A snapshot, for example, does not. */
export function isDisturbing(
  { plan }: RepairRun,
  context: AssessContext,
): boolean {
  return plan.steps.some(
    ({ action }) =>
      action &&
      (STEPS[action.type]?.disturbs ||
        effectsOf(action, context).some(
          it => 'ordinals' in it || it.type === 'recovers',
        )),
  );
}

/** Whether a step had not ended at a time, or only just. */
function wasOpen(
  step: RepairStepRun | undefined,
  at: string,
  slackMs = SETTLE_MS,
): boolean {
  return (
    step !== undefined &&
    (!step.endedAt || Date.parse(at) <= Date.parse(step.endedAt) + slackMs)
  );
}

/** Whether missing ACL tokens can be all that prevents this plugin's access. */
function mayLackTokens({
  statefulSet,
  probes,
  probingOff,
}: AppInputs): boolean {
  if (statefulSet.app.consul?.acl === false || probingOff) return false;
  return [...probes.values()].every(({ errors }) =>
    errors.every(it => !OWN_ACCESS_ERRORS.has(it.kind)),
  );
}

/** The outage that a quorum repair or a restore resolves. A new outage after the step that ends it is not included. */
function outageReasons(
  run: RepairRun,
  { inputs, view }: Assessment,
): FailureMode[] {
  const { now } = inputs;
  const { since = now } = view.verdict;
  const isRebuilding =
    isRecovery(run) &&
    (!isQuorumRepair(run.request) || stepOf(run, 'delete-pods')?.startedAt);
  const restore = stepOf(run, 'restore-snapshot', 'restore-backup');
  const isEmpty = isRebuilding || (restore && isRestore(run.request));
  if (!isQuorumRepair(run.request) && !isEmpty) return [];
  const election = stepOf(run, 'await');
  const reasons: FailureMode[] = [];
  if (wasOpen(election, since, 0) && wasOpen(election, now)) {
    if (isRecovery(run)) reasons.push(...BEFORE_ELECTION);
    if (operationOf(run.request).formsCluster && !isQuorumRepair(run.request))
      reasons.push('BootstrapExpectUnmet');
    if (isEmpty) reasons.push('AllLost');
  }
  const keepsEarlierLoss =
    isQuorumRepair(run.request) &&
    Date.parse(totalLossOf(inputs.raft)?.at ?? '') < Date.parse(run.approvedAt);
  // Without a cluster ID, the loss lasts until the run has accepted it or verified the data.
  if (
    isEmpty &&
    !keepsEarlierLoss &&
    wasOpen(election, since) &&
    wasOpen(stepOf(run, 'accept-loss', 'verify') ?? restore, now)
  ) {
    reasons.push('RecreatedEmpty');
    if (!isRebuilding) reasons.push('OutdatedDataLead');
  }
  // An empty server resolves no ACL token without a leader, and a rebuilt cluster knows none before its restore.
  const tokensReturnWith = isRebuilding ? (restore ?? election) : election;
  if (
    isRecovery(run) &&
    wasOpen(tokensReturnWith, now) &&
    mayLackTokens(inputs)
  )
    reasons.push('AccessPrevented');
  return reasons;
}

/** At a time, the started actions from which the app has not recovered yet. */
function openActions(
  { plan, steps }: RepairRun,
  context: AssessContext,
  atMs: number,
): RepairAction[] {
  let open: RepairAction[] = [];
  for (const [index, { action }] of plan.steps.entries()) {
    if (!action || !steps[index].startedAt) continue;
    const recovers = effectsOf(action, context).some(
      it => it.type === 'recovers',
    );
    open =
      recovers &&
      steps[index].outcome === 'done' &&
      Date.parse(steps[index].endedAt!) <= atMs
        ? []
        : [...open, action];
  }
  return open;
}

/** Whether a step stops or starts a replica. */
function touches(
  run: RepairRun,
  action: RepairAction,
  effects: Effect[],
  { ordinal, pod }: IdentitySlot,
): boolean {
  if (effects.some(it => 'ordinals' in it && it.ordinals.includes(ordinal)))
    return true;
  if (action.type !== 'change-set' || action.isPaced) return false;
  // Once the StatefulSet has changed, its effects no longer list the new pods.
  if ('replicas' in action.change)
    return ordinal >= (run.plan.nextOrdinal ?? Infinity);
  return (
    !pod ||
    Date.parse(pod.creationTimestamp ?? '') >=
      Date.parse(run.approvedAt) - 1_000
  );
}

/** The servers that join on their own once a recovered cluster has a leader. */
function rejoining(
  run: RepairRun,
  { inputs, slots }: AssessContext,
  replaced: ReadonlySet<number>,
): number[] | undefined {
  const hadLoss =
    inputs.raft?.lost ||
    hasTrait(inputs.previous?.verdict.reason, 'data-lost') ||
    isLossAccepted({ at: run.approvedAt }, inputs);
  if (!isRecovery(run) && !(hadLoss && stepOf(run, 'restore-backup')))
    return undefined;
  const electedAt = stepOf(run, 'await')?.endedAt;
  return slots.flatMap(({ ordinal, name, pod }) => {
    const isUntouched =
      !electedAt &&
      !replaced.has(ordinal) &&
      run.plan.survivors.some(it => it.name === name);
    const isLostAgain =
      electedAt &&
      (!pod ||
        pod.deletionTimestamp ||
        Date.parse(pod.creationTimestamp ?? '') > Date.parse(electedAt));
    return isUntouched || isLostAgain ? [] : ordinal;
  });
}

/**
 * The replicas that the recent actions replace or give another PVC, and how many they stop at once.
 *
 * @param recent - The actions that are open, or were until just now.
 */
function affectedReplicas(
  run: RepairRun,
  context: AssessContext,
  recent: RepairAction[],
): Pick<ExpectedEffects, 'replaced' | 'swapped'> & { stopped: number } {
  const replaced = new Set<number>();
  const swapped = new Set<number>();
  const open = openActions(run, context, Infinity);
  let stopped = 0;
  for (const action of recent) {
    const isOpen = open.includes(action);
    const effects = effectsOf(action, context);
    for (const it of isOpen ? effects : [])
      if (it.type === 'stops-pods')
        stopped += it.isRolling ? 1 : it.ordinals.length;
    for (const slot of context.slots) {
      const { ordinal, name, pod } = slot;
      // A pod that the runner saw recover may not have been probed here yet.
      const isSettling = pod && isReady(pod) && !pod.deletionTimestamp;
      if ((isOpen || isSettling) && touches(run, action, effects, slot))
        replaced.add(ordinal);
      const isOwn = (claim: string) =>
        claim.endsWith(`-${name}`) ||
        pod?.volumes.some(it => it.claimName === claim);
      if (isOpen && effects.some(it => 'claim' in it && isOwn(it.claim)))
        swapped.add(ordinal);
    }
  }
  // A removed server has left Raft, which ends the wait, before its pod is gone.
  const hasScaled = run.plan.steps.some(
    ({ action }, index) =>
      action?.type === 'change-set' &&
      'replicas' in action.change &&
      run.steps[index].startedAt,
  );
  for (const { role, ordinal } of context.slots)
    if (hasScaled && role === 'condemned') replaced.add(ordinal);
  return { replaced, swapped, stopped };
}

/** The reasons that expanding, adding or restoring PVCs causes. */
function storageReasons(
  run: RepairRun,
  { replicas }: Assessment,
): FailureMode[] {
  const reasons: FailureMode[] = [];
  if (stepOf(run, 'expand-claims')?.startedAt) {
    reasons.push('VolumeResizing');
    if (stepOf(run, 'delete-pods')) reasons.push('VolumeResizePending');
  }
  // A restore labels its PVC only after that is bound.
  if (stepOf(run, 'swap-volumes')?.startedAt) reasons.push('VolumeUnconfirmed');
  // The controller cannot update a pod that predates its PVC template.
  if (
    operationOf(run.request).addsClaimTemplate &&
    replicas.every(it => it.mode !== 'RolloutStuck')
  )
    reasons.push('RolloutStuck');
  return reasons;
}

/** Derives what to expect from the effects that the steps declare. */
export function expectedEffects(
  run: RepairRun,
  assessment: Assessment,
  context: AssessContext,
): ExpectedEffects {
  const { view, inputs } = assessment;
  const recent = openActions(run, context, context.now - SETTLE_MS);
  const { replaced, swapped, stopped } = affectedReplicas(run, context, recent);
  const held = run.plan.steps.flatMap(({ action }) =>
    action?.type === 'give-up-hosts' ? action.heldPods : [],
  );
  const givenUp = context.slots.filter(({ pod }) =>
    held.some(it => it.podUid === pod?.uid),
  );
  const reasons = new Set<FailureMode>([
    ...RETURNING,
    ...outageReasons(run, assessment),
    ...storageReasons(run, assessment),
    ...recent.flatMap(action => STEPS[action.type]?.disturbs ?? []),
  ]);
  const {
    voters = view.set.replicas,
    needed = majorityOf(voters),
    leader,
  } = view.quorum ?? {};
  if (stopped > voters - needed && view.verdict.state === 'healing')
    reasons.add('QuorumAway');

  const joining = rejoining(run, context, replaced);
  const movesLeader =
    joining !== undefined ||
    recent.some(
      it => it.type === 'transfer-leader' || it.type === 'recreate-set',
    );
  const isLeaderMoving = movesLeader || replaced.size + swapped.size > 0;
  if (
    isLeaderMoving &&
    context.now - Date.parse(view.verdict.since ?? '') <=
      EXPECTED_DURATIONS.election
  ) {
    reasons.add('ViewsDisagree');
    // No plan announces an election for the restart of a follower, so pagers must hear of it.
    const keepsLeader = context.slots.some(
      it =>
        it.name === inputs.outageClock?.leader?.name &&
        !replaced.has(it.ordinal),
    );
    if (movesLeader || leader || !keepsLeader) reasons.add('Electing');
  }
  return {
    reasons,
    replaced: joining ? new Set(joining) : replaced,
    swapped,
    givenUp: new Set(givenUp.map(it => it.ordinal)),
    isLeaderMoving,
    isFailover: replaced.size > 0 && inputs.replicationClock !== undefined,
  };
}

/** Whether the run explains a replica's status. */
export function explainsReplica(
  expected: ExpectedEffects,
  ordinal: number,
  { reason, mode, next }: IdentityVerdict,
): boolean {
  const { reasons, replaced, swapped, isLeaderMoving, isFailover } = expected;
  if (expected.givenUp.has(ordinal)) return true;
  // The replica serves, and only `minReadySeconds` has not passed.
  if (reason === 'NotAvailable') return true;
  // A pod that may wait for its peers has a command, without which the run may never end.
  if (reason === 'NotReady' && next?.command) return false;
  // After a failover, every replica has to follow the new primary.
  if (SYMPTOMS.has(reason) || (reason === 'CatchingUp' && isFailover))
    return isLeaderMoving;
  if (
    reason === 'ClaimTerminating' ||
    reason === 'ClaimLost' ||
    reason === 'ClaimMisbound'
  )
    return swapped.has(ordinal);
  if (!RETURNING.includes(mode)) return reasons.has(mode);
  // A recreated StatefulSet adopts its pods, and their servers are queried again.
  const isAdopted =
    reasons.has('Deleting') &&
    (reason === 'PreviousOwner' ||
      reason === 'Starting' ||
      mode === 'StillLoading');
  return isAdopted || replaced.has(ordinal) || swapped.has(ordinal);
}
