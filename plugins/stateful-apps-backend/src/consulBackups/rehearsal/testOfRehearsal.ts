import { BackupManifest } from '@stateful-apps/backstage-plugin-common';
import { StoredTest } from '@stateful-apps/backstage-plugin-common/internal';
import { hasOwnData } from '@stateful-apps/engine/backups';
import { StoredRehearsal } from './RehearsalTable';

function outcomeOf(
  { state, code, error, counts }: StoredRehearsal['rehearsal'],
  isForeign: boolean,
): Pick<StoredTest, 'state' | 'code' | 'reason' | 'counts'> {
  if (state === 'running')
    return {
      state,
      reason: 'The backup is being restored into a scratch pod.',
    };
  if (state === 'passed') {
    const { keys = 0 } = counts ?? {};
    return {
      state,
      counts: { keys },
      reason: `Consul restored the backup, and has the same tokens, policies, config entries and ${keys.toLocaleString('en-US')} ${keys === 1 ? 'key' : 'keys'}.`,
    };
  }
  return {
    state: code === 'Damaged' ? 'failed' : 'not-tested',
    code,
    // Every reader of the app sees a test, and an error can name the backup's app.
    reason: (!isForeign && error) || 'The list of backups shows the cause.',
  };
}

/**
 * A rehearsal as a restore test.
 *
 * @param backup - Absent if retention has deleted it.
 */
export function testOfRehearsal(
  { setUid, rehearsal }: Omit<StoredRehearsal, 'ref'>,
  backup: BackupManifest | undefined,
): StoredTest {
  const { id, backupId, startedAt, startedBy, finishedAt } = rehearsal;
  const appUid = setUid ?? backup?.setUid ?? '';
  // The schedule chooses only the app's own backups.
  const isOwn = backup ? hasOwnData(backup, appUid) : !startedBy;
  const unattended = rehearsal.isRetest ? 'retest' : 'schedule';
  const outcome = outcomeOf(rehearsal, (backup?.setUid ?? appUid) !== appUid);
  const ms = Date.parse(finishedAt ?? '') - Date.parse(startedAt);
  return {
    ...{ id, appUid, startedAt, startedBy, finishedAt, ...outcome },
    engine: 'consul',
    trigger: startedBy ? 'manual' : unattended,
    copy: backupId,
    takenAt: backup?.createdAt,
    // A rehearsal records no earlier time, so this includes its comparison.
    ...(outcome.state === 'passed' && {
      usableSeconds: Math.max(0, Math.ceil(ms / 1000)),
    }),
    ...(!isOwn && { isOfOtherData: true }),
  };
}
