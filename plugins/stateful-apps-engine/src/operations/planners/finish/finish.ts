import {
  GuardResult,
  isForwardOnly,
  knownLosses,
  operationOf,
  RepairAction,
  RepairPlan,
  RepairRun,
  RepairStep,
  stepOf,
} from '../../../common';
import {
  definePlanner,
  failedGuard,
  OperationCase,
  OperationResult,
} from '../../facts/OperationCase';
import { noOtherActorGuard } from '../../judge/prechecks/commonGuards';
import { currentStep } from '../../steps/progress';
import { declaredWrites } from '../../steps/STEPS';
import { blockedServices, selectorSteps } from '../quorum/steps/clients';
import { removeRescueStep } from '../quorum/steps/strategies';
import { storageGuard, unreadGuard } from '../shared/claimGuards';
import { outdatedSlots } from '../shared/pacedRollout';
import { isStrategyBorrowed, setStrategySteps } from '../shared/storageSteps';
import { emptyRebuild, pausedRollout, reservedVolume } from './unfinished';

const finishing = ({
  id,
  request,
}: RepairRun): Pick<RepairPlan, 'finishes'> => ({ finishes: { id, request } });

const stepsOfType = (
  { plan }: RepairRun,
  ...types: Array<RepairAction['type']>
): RepairStep[] =>
  plan.steps.filter(({ action }) => action && types.includes(action.type));

/** Restores a rebuild's saved snapshot. The clients are blocked again first, whatever happened since. */
function finishRebuild(
  subject: OperationCase,
  run: RepairRun,
): OperationResult {
  const { steps, survivors } = run.plan;
  const remaining = steps.slice(
    steps.findIndex(it => it.isPointOfNoReturn) + 1,
  );
  return {
    ...finishing(run),
    isRecovery: true,
    earlierInSource: declaredWrites(
      subject.context,
      stepsOfType(run, 'change-set'),
    ).flatMap(it => it.inSource ?? []),
    guards: [noOtherActorGuard(subject)],
    why: `The quorum repair of ${run.approvedAt} saved the data of ${survivors[0]?.name}, and stopped before it had restored that data.`,
    loss: {
      sentence:
        'The restore discards everything that was written to the new, empty cluster.',
      atLeast: 0,
    },
    untouched: ['the servers and their PVCs'],
    steps: () => [
      ...stepsOfType(run, 'hold-clients'),
      ...remaining.map(step =>
        step.action?.type === 'restore-snapshot'
          ? { ...step, isPointOfNoReturn: true as const }
          : step,
      ),
    ],
  };
}

/** Completes a swap that has begun, and otherwise reverts its reservations. */
function finishSwap(subject: OperationCase, run: RepairRun): OperationResult {
  const incoming = run.steps
    .flatMap(it => it.notes)
    .flatMap(it => it.incoming ?? []);
  const swaps = run.plan.steps.flatMap(({ action }) =>
    action?.type === 'settle-volumes' ? action.swaps : [],
  );
  const gone = incoming.filter(
    it => !subject.context.persistentVolumes.has(it.volume),
  );
  const steps = run.plan.steps.map(step =>
    step.action && 'swaps' in step.action
      ? {
          ...step,
          action: {
            ...step.action,
            swaps: swaps.filter(it =>
              gone.every(({ claim }) => claim !== it.claim),
            ),
          },
        }
      : step,
  );
  for (const { claim, volume } of incoming.filter(it => !gone.includes(it))) {
    const bound = subject.context.claims.get(claim)?.volumeName ?? volume;
    // The restored volume may have the newest data by now, and the rollback would delete it.
    if (bound !== volume && swaps.every(it => it.volume !== bound))
      return notBound(subject, claim, volume);
  }
  const isForward = isForwardOnly(run);
  const { loss } = run.plan;
  // The stopped run has reserved these volumes, so their data is kept. An earlier finish has stated the loss of the others.
  const claims = swaps
    .filter(it => it.volume || run.plan.finishes)
    .map(it => it.claim);
  return {
    ...finishing(run),
    guards: [noOtherActorGuard(subject)],
    why: isForward
      ? 'The restore stopped while it replaced the volumes.'
      : 'The restore stopped before it replaced a volume. Its reservations are reverted, so that you can plan it again.',
    ...(isForward && loss && { loss: { ...loss, claims } }),
    untouched: ['the snapshots', 'the data on the earlier volumes'],
    steps: () =>
      isForward
        ? steps
            .slice(currentStep(run))
            .map((step, index) =>
              index === 0
                ? { ...step, isPointOfNoReturn: true as const }
                : step,
            )
        : steps
            .filter(it => it.action?.type === 'settle-volumes')
            .map(step => ({
              ...step,
              sentence: 'Release the reserved volumes.',
              commands: [],
            })),
  };
}

function notBound(
  subject: OperationCase,
  claim: string,
  volume: string,
): GuardResult {
  return storageGuard(
    subject,
    'fail',
    `PVC ${claim} is not bound to PersistentVolume ${volume}, which may have its newest data. Bind a PVC to that volume, or delete the volume if you do not need it.`,
  );
}

function finishRescue(subject: OperationCase, run: RepairRun): OperationResult {
  for (const { action } of run.plan.steps) {
    if (action?.type !== 'restore-reclaim') continue;
    const { claim, volume } = action;
    const found = subject.context.claims.get(claim);
    if (found?.deletionTimestamp)
      return failedGuard(
        'Applies',
        `PVC ${claim} is still being deleted. Rescue it first.`,
        { next: [{ repair: 'rescue-claim', claim }] },
      );
    if (found?.volumeName !== volume) return notBound(subject, claim, volume);
  }
  return {
    ...finishing(run),
    guards: [
      storageGuard(subject, 'pass', 'The rescued volume is bound again.'),
    ],
    why: 'The rescue stopped before it had restored the reclaim policy.',
    untouched: ['the data', 'all pods'],
    steps: () => stepsOfType(run, 'restore-reclaim'),
  };
}

/** Reads only the cluster, because the run may be another Backstage's, or an operator's own commands. */
function cleanUp(subject: OperationCase<'stoppedRuns'>): OperationResult {
  const { set, inputs } = subject.context;
  const removals = [
    ...selectorSteps(set, blockedServices(inputs), 'release-clients'),
    ...(inputs.rescuePods ?? []).map(name => removeRescueStep(set, name)),
  ];
  // A paused rollout is finished by its own operation, which also reaches the rest of its goal.
  const { stoppedRuns = [] } = subject.facts;
  const next = stoppedRuns
    .flatMap(
      run =>
        pausedRollout(run, { view: subject.view, inputs })?.next.requests ?? [],
    )
    .filter(it => !operationOf(it).continuesRun);
  if (next.length > 0 && removals.length === 0)
    return failedGuard(
      'Applies',
      'A rollout is paused. Finish that change, or roll it back.',
      { next },
    );
  const canResume =
    next.length === 0 &&
    isStrategyBorrowed(set) &&
    outdatedSlots(subject).length === 0;
  const steps = [...removals, ...(canResume ? setStrategySteps(set) : [])];
  if (steps.length === 0)
    return failedGuard(
      'Applies',
      'No operation has left anything to finish here.',
    );
  const { raft } = inputs;
  const isSeenRestored =
    stoppedRuns[0] &&
    stepOf(stoppedRuns[0], 'restore-snapshot')?.outcome === 'done' &&
    raft &&
    !raft.lost &&
    subject.view.quorum?.leader;
  return {
    guards: [noOtherActorGuard(subject)],
    why: 'An earlier operation did not revert its temporary changes.',
    ...(subject.consul &&
      removals.length > 0 &&
      !isSeenRestored && {
        loss: {
          sentence: `${
            raft?.lost
              ? 'The data is not back.'
              : 'Check that the data is back first.'
          } Clients get the cluster as it is, and a later restore discards their writes.${
            inputs.rescuePods ? ' The copy in the rescue pod is deleted.' : ''
          }`,
          atLeast: 0,
        },
      }),
    untouched: ['the replicas and their PVCs', 'the saved files'],
    steps: () => steps,
  };
}

function planFinish(subject: OperationCase<'stoppedRuns'>): OperationResult {
  const {
    view,
    context: { inputs },
  } = subject;
  for (const run of subject.facts.stoppedRuns ?? []) {
    if (emptyRebuild(run, { view, inputs })) return finishRebuild(subject, run);
    if (!reservedVolume(run, { inputs })) continue;
    return (
      unreadGuard(subject, 'persistentvolumeclaims') ??
      (stepOf(run, 'settle-volumes') ? finishSwap : finishRescue)(subject, run)
    );
  }
  return cleanUp(subject);
}

export const finishPlanner = definePlanner('finish', {
  needs: ['stoppedRuns'],
  activity: 'Finishing an operation',
  plan: planFinish,
  result: run => ['The operation is finished.', ...knownLosses(run)].join(' '),
});
