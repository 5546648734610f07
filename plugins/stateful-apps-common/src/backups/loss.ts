import { raftAnswersOf } from '../assess/consul/history/raftAnswers';
import { isAhead, isLossAccepted } from '../assess/consul/history/raftMarks';
import { appUidOf } from '../lib/appUid';
import {
  AppInputs,
  AppVerdict,
  BackupManifest,
  BackupsView,
  hasTrait,
  RaftMark,
} from '../model';

/**
 * The `afterLossAt` of a backup that is about to be saved.
 *
 * The status reports a loss only after it has probed the new servers, and never
 * for a recreated StatefulSet or after the database was lost. So the snapshot
 * is also compared with the remembered Raft log and with the previous backup: a
 * Raft index never decreases, not even in a restore.
 *
 * @internal
 */
export function lossBeforeBackup(facts: {
  inputs: AppInputs;
  /** As reported by the server that took the snapshot. */
  snapshot: { index?: number; nodeId?: string; isStale?: boolean };
  /** Backups of this name, newest first. */
  backups: readonly BackupManifest[];
  /** The latest completed rebuild or full restore, and the `afterLossAt` of the backup that it restored. */
  restored?: { at: string; afterLossAt?: string };
}): string | undefined {
  const { inputs, snapshot, restored } = facts;
  const { raft, now } = inputs;
  const { index = Infinity, nodeId } = snapshot;
  const isRestoredSince = (at: string) =>
    restored !== undefined && restored.at >= at;
  const backups = facts.backups.filter(({ trigger }) => trigger !== 'upload');
  const [previous] = backups;

  if (raft?.lost && !isRestoredSince(raft.lost.at)) {
    // A backup that raced with the detection has already named this loss.
    const isNamed = previous?.afterLossAt && sharesServer(previous, [nodeId]);
    return isNamed ? previous.afterLossAt : raft.lost.at;
  }
  const known = raft?.servers.map(server => server.nodeId) ?? [];
  const isStranger = nodeId !== undefined && !known.includes(nodeId);
  const isShorter = !snapshot.isStale && index < (raft?.highest.lastIndex ?? 0);
  if (isStranger && (isShorter || raft?.allLostAt)) return now;
  if (!previous) return undefined;
  if (isRestoredSince(previous.createdAt)) return restored?.afterLossAt;

  // A survivor can lag behind the previous backup without any loss.
  if (!snapshot.isStale && index < previous.consul.index) return now;
  // All servers can be replaced one by one, but not across two StatefulSets.
  const servers = isStranger ? [nodeId] : known;
  const isOtherCluster =
    previous.setUid !== appUidOf(inputs.statefulSet) &&
    Boolean(previous.consul.nodeIds?.length && servers.length) &&
    !sharesServer(previous, servers);
  if (isOtherCluster) return now;
  // The followers' snapshots show a manual restore only until they take their own.
  const wasRestored =
    Date.parse(raft?.restoredAt ?? '') >= Date.parse(previous.createdAt) &&
    !isRestoredSince(previous.afterLossAt ?? now);
  return wasRestored || isRestoredByHand(inputs, previous)
    ? undefined
    : previous.afterLossAt;
}

export function sharesServer(
  backup: BackupManifest,
  nodeIds: ReadonlyArray<string | undefined>,
): boolean {
  return backup.consul.nodeIds?.some(id => nodeIds.includes(id)) ?? false;
}

/** `consul snapshot restore` installs the same snapshot on every follower. */
function isRestoredByHand(inputs: AppInputs, since: BackupManifest): boolean {
  const [end, ...others] = raftAnswersOf(inputs)
    .filter(({ leads }) => !leads)
    .map(({ snapshotIndex }) => snapshotIndex);
  return (
    others.length > 0 &&
    end > since.consul.index &&
    others.every(other => other === end)
  );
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
  inputs: Pick<AppInputs, 'raft' | 'statefulSet' | 'now'>,
  verdict: Pick<AppVerdict, 'reason' | 'since'>,
  backups: readonly BackupManifest[],
): BackupsView['recovery'] {
  const { raft, statefulSet } = inputs;
  if (!hasTrait(verdict.reason, 'data-lost')) return undefined;
  const isRecreated = verdict.reason === 'RecreatedEmpty';
  const loss = isRecreated ? raft?.lost : undefined;
  const lostAt = loss?.at ?? verdict.since ?? inputs.now;
  const newServers = (loss && raft?.servers.map(it => it.nodeId)) ?? [];

  // An upload can come from any cluster.
  const taken = backups.filter(({ trigger }) => trigger !== 'upload');
  const candidates = taken.filter(
    (backup, position) =>
      Date.parse(backup.createdAt) <= Date.parse(loss?.at ?? inputs.now) &&
      !sharesServer(backup, newServers) &&
      !isOfEmptiedCluster(backup, taken.slice(position + 1), inputs),
  );
  const backup = candidates.find(
    (it, position) => !isBehind(it, candidates[position + 1]),
  );
  if (!backup) return undefined;

  const age = formatDuration(Date.parse(lostAt) - Date.parse(backup.createdAt));
  const sentences = [
    `The backup was taken ${age} before the loss was detected. Writes after the backup are lost.`,
  ];
  if (backup.setUid !== appUidOf(statefulSet)) {
    sentences.push('It is a backup of an earlier StatefulSet with this name.');
  }
  if (backup.trigger === 'quorum-lost') {
    sentences.push(
      'It was taken from a surviving server without a leader, and can lack the last writes before the outage.',
    );
  }
  const skipped = taken
    .slice(0, taken.indexOf(backup))
    .find(
      it => it.afterLossAt && it.counts?.keys && !sharesServer(it, newServers),
    );
  if (skipped) {
    sentences.push(
      `Newer backups with keys exist, up to ${skipped.createdAt}. They follow the unresolved data loss of ${skipped.afterLossAt}; check them before you restore this one.`,
    );
  }

  return { backupId: backup.id, lostAt, message: sentences.join(' ') };
}

/**
 * Whether the backup follows an earlier loss that nobody resolved. Recreating
 * the StatefulSet, or accepting the loss, makes the new data the data to keep.
 */
function isOfEmptiedCluster(
  backup: BackupManifest,
  older: readonly BackupManifest[],
  inputs: Pick<AppInputs, 'statefulSet'>,
): boolean {
  const { afterLossAt: at } = backup;
  if (at === undefined) return false;
  if (backup.counts?.keys === 0) return true;
  const before = older.find(({ afterLossAt }) => afterLossAt !== at);
  return before?.setUid === backup.setUid && !isLossAccepted({ at }, inputs);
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
