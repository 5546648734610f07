import { ANNOTATION_SNAPSHOTS, wholeSeconds } from '../../../common';
import { AssessContext } from '../../context';
import { timeSince } from '../../contextQueries';
import { totalLossOf } from '../../consul/raftMarks';

const HOUR_MS = 3_600_000;

/** Coarse, so that the sentence does not change all the time. */
function ageOf(ms: number): string {
  const hours = Math.floor(ms / HOUR_MS);
  if (hours < 1) return 'less than an hour';
  if (hours === 1) return 'an hour';
  return hours < 48 ? `${hours} hours` : `${Math.floor(hours / 24)} days`;
}

/** A repair's copy from before the loss, unless a backup with the lost data is newer. */
function describeNewerCopy(
  { inputs: { savedAt = '', backups } }: AssessContext,
  lostAt: string,
): string {
  const saved = Date.parse(savedAt);
  const last = Date.parse(backups?.status?.lastAt ?? '');
  if (!(last < saved && saved <= Date.parse(lostAt))) return '';
  return `A repair saved the data at ${wholeSeconds(savedAt)}. That is newer than every backup. Select "Restore the repair’s copy" on the Stateful tab. Without that button, download the copy from the repair's report, and upload it as a snapshot.`;
}

/** Describes the known backups of the app, except those that Backstage can restore. */
export function describeBackups(context: AssessContext): string {
  const { set, inputs } = context;
  const { savedAt } = inputs;
  const agent = set.app.consul?.snapshotAgent;
  const named = set.annotations[ANNOTATION_SNAPSHOTS];
  const sentences = agent
    ? [`Container ${agent} takes snapshots; check where it stores them.`]
    : [];
  if (named) {
    sentences.push(`${named} takes snapshots; check where it stores them.`);
  }
  const oldestAt = inputs.backups?.oldestAt;
  const lostAt =
    (totalLossOf(inputs.raft) ?? inputs.raft?.lost)?.at ?? inputs.now;
  if (oldestAt && oldestAt <= lostAt) {
    // The tab has a button for this backup, and the restore form preselects it.
    return describeNewerCopy(context, lostAt);
  }
  if (savedAt && savedAt !== 'never') {
    const age = ageOf(timeSince(context, savedAt) ?? 0);
    const at = wholeSeconds(savedAt);
    sentences.push(
      `A repair backed up the data ${age} ago, at ${at}; its report lists the files.`,
    );
  }
  if (sentences.length > 0) return sentences.join(' ');
  if (inputs.backups?.status) {
    return 'This StatefulSet has no backup from before the loss. The Protection sub-tab lists earlier backups and accepts uploads.';
  }
  return savedAt === 'never'
    ? 'No backup is known: no repair has backed up the data in the last week.'
    : 'It is unknown whether a backup exists.';
}
