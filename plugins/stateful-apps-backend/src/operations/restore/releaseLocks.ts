import chunk from 'lodash/chunk';
import { ActionHandler } from '../actions/ActionContext';
import {
  leftToOperator,
  openBackup,
  runInLeader,
} from '../actions/backupSource';
import { UnfinishedError } from '../actions/errors';
import { leftoversOf, noteWithNames, sessionDigest } from './report';

const BATCH = 64;

/**
 * A restore brings back the backup's sessions. One that had ended has no
 * client, and without a TTL it would hold its locks indefinitely.
 */
export const releaseLocks: ActionHandler<'release-locks'> = async (
  { backup: id },
  context,
) => {
  const backup = await openBackup(context, id);
  const { counts } = backup.manifest;
  if (counts && !counts.sessions) return 'The backup has no sessions.';
  const leftovers = leftoversOf(context);
  if (!leftovers) {
    throw new UnfinishedError(
      'It is unknown which of the restored sessions had ended, because the cluster could not be compared before the restore. Destroy each session whose client no longer runs.',
    );
  }
  const digests = new Set(leftovers.endedSessions);
  await leftToOperator(
    context,
    `Sessions that had ended may still hold locks: ${digests.size}. Destroy them.`,
    async () => {
      if (digests.size === 0) return;
      const { others } = await backup.digest({ keys: [] });
      const ended = [...(others.get('sessions')?.keys() ?? [])].filter(it =>
        digests.has(sessionDigest(it)),
      );
      for (const sessionIds of chunk(ended, BATCH)) {
        await runInLeader(context, { command: 'destroy-sessions', sessionIds });
      }
    },
  );
  const { freedLocks, deletedKeys, revivedLocks } = leftovers;
  const result = await noteWithNames(context, count =>
    [
      `Ended sessions destroyed: ${digests.size}. Locks freed: ${count(freedLocks)}.`,
      freedLocks.length > 0 &&
        "Clients can take them after the sessions' lock delay, 15 s by default.",
      deletedKeys.length > 0 &&
        `Keys deleted with their sessions, which have the behavior "delete": ${count(deletedKeys)}.`,
      revivedLocks.length > 0 &&
        `Locks that returned to a running session that had released them: ${count(revivedLocks)}. Restart each holder, or destroy its session.`,
    ]
      .filter(Boolean)
      .join(' '),
  );
  if (revivedLocks.length > 0) throw new UnfinishedError(result);
  return result;
};
