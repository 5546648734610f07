import { bringsLossBack } from '../../backups/loss';
import { placeRestored } from '../../backups/placeBackup';
import {
  AppInputs,
  ByWarning,
  changedNoKey,
  RepairNote,
  RepairRun,
  RestoreRequest,
  REVIEWS,
  workOf,
} from '../../common';
import { oomKilledSince } from '../planners/restore/memory';
import { LOSS_STAYS } from '../planners/restore/restoreLoss';
import { isPartial } from '../planners/restore/restoreSteps';
import { unfinishedWork } from '../steps/progress';

/** A restore of selected keys counts its own writes. A whole restore has only the comparison before it. */
function countKeys({ plan, steps, changes }: RepairRun): string | undefined {
  const at = plan.steps.findIndex(it => it.action?.type === 'restore-keys');
  if (at >= 0) return steps[at].notes.at(-1)?.text;
  const keys = changes?.keys;
  return (
    keys &&
    `Keys added: ${keys.added}, changed: ${keys.changed}, removed: ${keys.removed}.`
  );
}

/** The first sentence of a result, by what it asks of an operator. */
const OPENINGS = {
  whole: {
    work: 'The data was restored, but work is left to do.',
    review: 'The data was restored and matches the backup.',
    nothing: 'The backup was restored and verified.',
  },
  partial: {
    work: 'Keys were restored, but work is left to do.',
    review: 'The selected keys were restored and match the backup.',
    nothing: 'The selected keys were restored and verified.',
  },
  unchanged: {
    work: 'No key was changed, and work is left to do.',
    review: 'No key was changed: the selected keys already match the backup.',
    nothing: 'No key was changed: the selected keys already match the backup.',
  },
};

const STILL_LOST =
  'The backup is of the emptied cluster, so the lost data is missing. Restore a backup from before the loss, or accept the loss.';

function describeOpenLoss(
  { plan: { backup } }: RepairRun,
  inputs: AppInputs | undefined,
): string | undefined {
  if (bringsLossBack(backup) && backup?.holds !== 'unknown') return STILL_LOST;
  return (
    backup && inputs?.raft?.lost && LOSS_STAYS[placeRestored(backup, inputs)]
  );
}

/** The result of a restore whose steps have all ended. It says "verified" only if it asks nothing of an operator. */
export function describeResult(
  run: RepairRun,
  request: RestoreRequest,
  inputs: AppInputs | undefined,
): string {
  const notes = run.steps.flatMap(step => step.notes);
  const noted = (code: RepairNote['code']) =>
    notes.findLast(it => it.code === code)?.text;
  const warned = (texts: ByWarning) =>
    (run.changes?.warnings ?? []).map(({ code }) => texts[code]);
  const { followUp } = run.plan;
  const work = [
    !isPartial(request) && describeOpenLoss(run, inputs),
    ...describeOomKills(run, inputs),
    noted('keys-held'),
    noted('token-rejected'),
    ...warned(workOf(run.plan)),
  ].filter(Boolean);
  const reviews = [noted('clients-unknown'), ...warned(REVIEWS)].filter(
    Boolean,
  );
  const unfinished = unfinishedWork(run);
  const scope = isPartial(request) ? 'partial' : 'whole';
  const openings = OPENINGS[changedNoKey(run) ? 'unchanged' : scope];
  const hasWork = work.length > 0 || unfinished || followUp;
  const withoutWork = reviews.length > 0 ? 'review' : 'nothing';
  return [
    openings[hasWork ? 'work' : withoutWork],
    countKeys(run),
    ...work,
    ...reviews,
    // Last, because it ends with commands.
    unfinished,
  ]
    .filter(Boolean)
    .join(' ');
}

/** A sentence if servers ran out of memory during the restore. */
export function describeOomKills(
  { approvedAt }: RepairRun,
  inputs: AppInputs | undefined,
): string[] {
  const pods = inputs ? oomKilledSince(inputs, approvedAt) : [];
  return pods.length > 0
    ? [
        `${pods.join(', ')} ran out of memory (OOMKilled) during the restore. Raise resources.limits.memory.`,
      ]
    : [];
}
