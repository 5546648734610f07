import {
  AppInputs,
  appUidOf,
  AppVerdict,
  BackupManifest,
  BackupsView,
  BackupView,
  hasTrait,
  RaftMark,
} from '../common';
import { isAhead } from '../status/consul/raftMarks';
import { raftAnswersOf } from '../status/records/raftAnswers';
import { hasBackupFailed } from '../status/volumes/testResults';
import {
  candidatesOf,
  placeBackup,
  serversSinceLoss,
  sharesServer,
} from './placeBackup';

/** Whether a restore of this whole backup leaves the app with a data loss status. */
export function bringsLossBack(
  backup: Pick<BackupView, 'isDuringLoss' | 'isForeign'> | undefined,
): boolean {
  return Boolean(backup?.isDuringLoss && !backup.isForeign);
}

/**
 * Servers that hold the cluster's data, the most up-to-date first. New, empty
 * servers are not included. A server that does not answer probes comes last,
 * with the remembered end of the log: it may only be too slow for a probe's
 * timeout.
 *
 * @internal
 */
export function survivingServers(inputs: AppInputs): RaftMark[] {
  const { raft } = inputs;
  const known = new Set([
    ...(raft?.servers.map(({ nodeId }) => nodeId) ?? []),
    ...(raft?.former ?? []),
  ]);
  const silent = inputs.pods.flatMap(({ uid, ordinal = -1 }) => {
    const { podUid, nodeId = '' } = inputs.incarnations?.[ordinal] ?? {};
    const probe = inputs.probes.get(uid);
    const hasAnswered = probe?.kind === 'consul' && probe.nodeId !== undefined;
    return raft && podUid === uid && known.has(nodeId) && !hasAnswered
      ? [{ ...raft.highest, nodeId, ordinal }]
      : [];
  });
  return raftAnswersOf(inputs)
    .map(({ mark }) => mark)
    .filter(({ nodeId }) => !raft || known.has(nodeId))
    .sort(
      (a, b) =>
        Number(isAhead(b, a)) - Number(isAhead(a, b)) || a.ordinal - b.ordinal,
    )
    .concat(silent);
}

/**
 * For an app that has lost all its data, the backup to restore and what that
 * restore does not bring back.
 *
 * @param backups - The app's own backups, newest first.
 * @internal
 */
export function recoveryOffer(
  inputs: Pick<AppInputs, 'raft' | 'statefulSet' | 'now' | 'restoreTests'>,
  verdict: Pick<AppVerdict, 'reason' | 'since'>,
  backups: readonly BackupManifest[],
): BackupsView['recovery'] {
  const { raft, statefulSet } = inputs;
  if (!hasTrait(verdict.reason, 'data-lost')) return undefined;
  const isRecreated = verdict.reason === 'RecreatedEmpty';
  const loss = isRecreated ? raft?.lost : undefined;
  const lostAt = loss?.at ?? verdict.since ?? inputs.now;
  const candidates = candidatesOf(backups, inputs);
  const placeOf = (it: BackupManifest) => placeBackup(it, backups, inputs);
  const newest = mostComplete(candidates);
  if (!newest) return undefined;
  const sound = candidates.filter(
    it =>
      !hasBackupFailed(inputs, it) &&
      (placeOf(it) === 'expected' || it.afterLossAt === newest.afterLossAt),
  );
  const backup = hasBackupFailed(inputs, newest)
    ? (mostComplete(sound) ?? newest)
    : newest;

  const age = formatDuration(Date.parse(lostAt) - Date.parse(backup.createdAt));
  const sentences = [
    `The backup was taken ${age} before the loss was detected. Writes after the backup are lost.`,
  ];
  if (hasBackupFailed(inputs, newest)) {
    sentences.push(
      backup === newest
        ? 'It failed its restore test, but no other backup has the data.'
        : `The newer backup ${newest.id} failed its restore test.`,
    );
  }
  if (placeOf(backup) === 'unknown') {
    sentences.push(
      'A loss was accepted after it was taken, so it is unknown whether it has the lost data.',
    );
  }
  if (backup.setUid !== appUidOf(statefulSet)) {
    sentences.push('It is a backup of an earlier StatefulSet with this name.');
  }
  if (backup.trigger === 'quorum-lost') {
    sentences.push(
      'It was taken from a surviving server without a leader, and can lack the last writes before the outage.',
    );
  }
  const skipped = backups
    .slice(0, backups.indexOf(backup))
    .find(
      it =>
        it.trigger !== 'upload' &&
        it.afterLossAt &&
        it.counts?.keys &&
        !sharesServer(it, serversSinceLoss(raft)),
    );
  if (skipped) {
    sentences.push(
      `Newer backups with keys exist, up to ${skipped.createdAt}. They follow the unresolved data loss of ${skipped.afterLossAt}; check them before you restore this one.`,
    );
  }

  return { backupId: backup.id, lostAt, message: sentences.join(' ') };
}

function mostComplete(newestFirst: readonly BackupManifest[]) {
  return newestFirst.find(
    (it, position) => !isBehind(it, newestFirst[position + 1]),
  );
}

/** A survivor can lag so far that the backup before it has more data. */
function isBehind(backup: BackupManifest, older?: BackupManifest): boolean {
  return (
    backup.trigger === 'quorum-lost' &&
    older?.setUid === backup.setUid &&
    older.afterLossAt === backup.afterLossAt &&
    older.consul.index > backup.consul.index
  );
}

function formatDuration(ms: number): string {
  const minutes = Math.floor(ms / 60_000);
  if (minutes < 1) return 'less than a minute';
  if (minutes < 120) return `${minutes} min`;
  const hours = Math.floor(minutes / 60);
  return hours < 48 ? `${hours} hours` : `${Math.floor(hours / 24)} days`;
}
