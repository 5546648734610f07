import { bringsLossBack } from '../../backups/loss';
import {
  AppInputs,
  AppView,
  asSentence,
  hasTrait,
  isForwardOnly,
  isQuorumRepair,
  isRestore,
  RepairAction,
  RepairNote,
  RepairRun,
  stepOf,
} from '../../common';
import { PLANNERS } from '../plan/planners';
import { isAborting } from '../run/abort';
import { timeNotCopied, timeSinceWait } from '../run/waits';
import { awaitsServers, currentStep, dueSince } from '../steps/progress';
import { STEPS } from '../steps/STEPS';

/** What a run is doing, as the start of a sentence. */
export function activityOf({ request }: RepairRun): string {
  if (isQuorumRepair(request)) return 'Repairing the quorum';
  if (isRestore(request)) return 'Restoring a backup';
  // A newer backend may have stored an operation that this one lacks.
  return PLANNERS[request.repair]?.activity ?? `Running ${request.repair}`;
}

/** For example "Upgrading Consul, step 5 of 11." */
export function describeStep(run: RepairRun): string {
  return `${activityOf(run)}, step ${currentStep(run) + 1} of ${run.steps.length}.`;
}

/** A restore can also bring back an empty cluster, as the undo of a recovery does. */
function describeRestored(run: RepairRun): string {
  const backup = stepOf(run, 'restore-backup') && run.plan.backup;
  if (bringsLossBack(backup))
    return 'The restored backup is from after the data loss, and lacks the lost data.';
  if (backup?.holds === 'other')
    return 'The restored backup lacks the lost data.';
  return backup?.counts?.keys === 0
    ? 'The restored backup has no keys.'
    : 'The data is restored.';
}

/** Where the data is during a quorum repair or a restore. Empty for other runs. */
export function describeData(run: RepairRun): string {
  const restore = stepOf(
    run,
    'restore-snapshot',
    'restore-backup',
    'restore-keys',
    'settle-volumes',
  );
  // `settle-volumes` also rolls back, and then no swap has run.
  const swap = stepOf(run, 'swap-volumes') ?? restore;
  if (restore?.outcome === 'done' && swap?.outcome === 'done')
    return describeRestored(run);
  if (!isQuorumRepair(run.request))
    return restore ? 'The data is not restored yet.' : '';
  const copy = stepOf(run, 'prove-copy') ?? stepOf(run, 'save-data');
  return copy?.outcome === 'done' || isForwardOnly(run)
    ? 'The data is saved.'
    : `Do not delete or restart ${run.plan.survivors[0]?.name}: its data is being saved.`;
}

/** Whether clients are served, from what the cluster shows. Only if the Services are unknown does the journal count. */
export function describeClients(
  run: RepairRun,
  { quorum, identities, verdict, set }: AppView,
  isBlocked: boolean | undefined,
): string {
  const isHeld =
    stepOf(run, 'hold-clients')?.startedAt &&
    stepOf(run, 'release-clients')?.outcome !== 'done';
  if (isBlocked ?? isHeld) return 'Clients are blocked.';
  const unknown = 'It is unknown whether clients are served.';
  if (
    hasTrait(verdict.reason, 'facts-outdated') ||
    verdict.reason === 'ViewsDisagree'
  )
    return unknown;
  const ready = identities.filter(
    ({ pod }) => pod?.ready && !pod.deletionAt,
  ).length;
  if (ready === 0) return 'Clients are not served.';
  const roles = identities.flatMap(it => it.appRole ?? []);
  const isPatroni =
    run.plan.steps.some(
      ({ action }) => action?.type === 'await' && action.needsPrimary,
    ) || roles.some(it => it.timeline);
  if (isPatroni && !roles.some(it => it.isPrimary))
    return 'Clients cannot write.';
  const count = `${ready} of ${Math.max(set.replicas, ready)} replicas`;
  if (verdict.checked === 'pods')
    return `${count} ${ready === 1 ? 'is' : 'are'} ready, but it is unknown whether clients are served.`;
  if (!quorum) return `Clients are served by ${count}.`;
  const { leader, aliveVoters, needed = 1 } = quorum;
  if (aliveVoters === undefined) return unknown;
  if (!leader || aliveVoters < needed || verdict.reason === 'WritesFailing')
    return verdict.state === 'unknown' ? unknown : 'Clients cannot write.';
  const restore = stepOf(run, 'restore-snapshot', 'restore-backup');
  const isEmpty =
    restore?.outcome !== 'done' &&
    (hasTrait(verdict.reason, 'data-lost') || stepOf(run, 'restore-snapshot'));
  return isEmpty ? 'Clients see an empty cluster.' : 'Clients are served.';
}

function minutesFor(action: RepairAction | undefined): number {
  if (action && STEPS[action.type]?.isTransfer) return 20;
  if (action?.type === 'swap-volumes')
    return 5 + Math.ceil((action.graceLimitSeconds ?? 0) / 60);
  // One such wait can cover the rollout of every pod.
  return action?.type === 'await' &&
    ['ready', 'expanded'].includes(action.until)
    ? 10
    : 5;
}

/** Why the current step is overdue, if it is. The time of an announced wait does not count. */
export function whyOverdue(
  run: RepairRun,
  inputs: AppInputs,
): string | undefined {
  const step = currentStep(run);
  const { action } = run.plan.steps[step] ?? {};
  const minutes = minutesFor(action);
  const countedMs = Math.min(
    Date.parse(inputs.silentSince ?? inputs.now) - dueSince(run, step),
    action?.type === 'stage-volumes'
      ? timeNotCopied(action.swaps, inputs)
      : timeSinceWait(run, inputs),
  );
  return countedMs > minutes * 60_000
    ? `The step is overdue: it has taken more than ${minutes} minutes.`
    : undefined;
}

/** How long a restore has waited for its volumes, which can be hours. */
export function describeCopy(run: RepairRun, now: string): string {
  const step = currentStep(run);
  const minutes = Math.floor((Date.parse(now) - dueSince(run, step)) / 60_000);
  return run.plan.steps[step]?.action?.type === 'stage-volumes' &&
    !isAborting(run, step) &&
    minutes > 1
    ? `It has waited ${minutes} minutes for the storage driver's copy, which can take hours. You can still cancel.`
    : '';
}

/** A quota or a PDB lags behind the run's own change for a moment, which must page nobody. */
const OBSTACLE_MS = 5_000;

/** The last note of the step that is being worked on. A rollback runs a later step out of order. */
function latestNote(run: RepairRun): RepairNote | undefined {
  const step =
    run.steps.findLast(it => it.startedAt && !it.outcome) ??
    run.steps[currentStep(run)];
  return step?.notes.at(-1);
}

/** What keeps a run from continuing until an operator acts. */
export function whyBlocked(run: RepairRun, now: string): string | undefined {
  // The pods report a lack of nodes themselves, and its end sooner than the journal.
  if (awaitsServers(run)) return undefined;
  const note = latestNote(run);
  if (
    note?.code !== 'obstacle' ||
    Date.parse(now) - Date.parse(note.at) < OBSTACLE_MS
  )
    return undefined;
  const what = isAborting(run, currentStep(run)) ? 'rollback' : 'step';
  return `The ${what} is blocked: ${asSentence(note.text)}`;
}

/** What a run does next. A step's own sentence is an imperative, which a reader could take for advice. */
export function describeNext(run: RepairRun): string {
  const step = currentStep(run);
  const note = latestNote(run);
  if (note?.code === 'retrying' || note?.code === 'obstacle')
    return `The operation keeps trying: ${asSentence(note.text)}`;
  if (run.why && isAborting(run, step))
    return `The operation is rolling back: ${asSentence(run.why)}`;
  // A wait that the plan lists is progress, and counts as started.
  return run.why && !run.steps[step].startedAt
    ? `The next step waits: ${asSentence(run.why)}`
    : 'The operation continues automatically.';
}
