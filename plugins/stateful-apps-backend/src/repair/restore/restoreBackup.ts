import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { readKeys } from '../../backups/snapshot';
import { Act, ActionContext } from '../actions/ActionContext';
import { isOutcomeUnknown } from '../actions/isOutcomeUnknown';
import { restoreThrough } from '../actions/restorePath';
import { TakenBackError } from '../actions/TakenBackError';
import { tryFor } from '../actions/tryFor';
import { writeKeys } from '../actions/writeKeys';
import { OvertakenError } from '../journal';
import {
  LEADER_RETRY_MS,
  notesWithCode,
  openBackup,
  pickServer,
  sentenceOf,
} from './backupSource';

/**
 * Written just before a restore, which removes it with all other keys. After a
 * lost answer or a crash, the key shows whether the restore took effect.
 */
const PENDING_KEY = 'stateful-apps/restore-pending';

/** A snapshot that crashes the leader looks like a lost answer, so attempts are limited. */
const MAX_ATTEMPTS = 3;

const RESTORED = 'Consul restored the backup.';

/** Restores at most once: a second restore would discard what clients wrote after the first. */
export const restoreBackup: Act<'restore-backup'> = async (
  { backup: id },
  context,
) => {
  const [abandoned] = notesWithCode(context, 'restore-abandoned');
  if (abandoned) throw await giveUp(context, abandoned.text);
  const attempts = notesWithCode(context, 'restore-sent').length;
  if (attempts > 0 && !(await isPending(context))) return RESTORED;
  if (attempts >= MAX_ATTEMPTS) {
    throw await giveUp(
      context,
      `Consul did not answer ${attempts} attempts to restore the backup. Check the leader's log.`,
    );
  }
  const backup = await beforeRestore(context, async () => {
    const opened = await openBackup(context, id);
    if (attempts === 0) await markPending(context);
    return opened;
  });
  await context.note(
    `Sending the backup to Consul (attempt ${attempts + 1}).`,
    {
      code: 'restore-sent',
      index: lastIndex(context),
    },
  );
  try {
    await restoreThrough(context, pickServer(context), backup.read());
    return RESTORED;
  } catch (error) {
    if (mustRetry(context, error)) throw error;
    // Consul can report an error after it has replaced its state.
    if (!(await isPending(context))) return RESTORED;
    if (error instanceof GatewayError && error.reason === 'invalid') {
      await context.note('Consul refused the backup.', {
        code: 'backup-refused',
      });
    }
    throw await giveUp(context, sentenceOf(error));
  }
};

/** Whether the runner repeats the step, or another backend replica has taken over. */
function mustRetry({ signal }: ActionContext, error: unknown): boolean {
  return (
    signal.aborted || error instanceof OvertakenError || isOutcomeUnknown(error)
  );
}

async function beforeRestore<T>(
  context: ActionContext,
  task: () => Promise<T>,
): Promise<T> {
  try {
    return await task();
  } catch (error) {
    if (mustRetry(context, error)) throw error;
    throw await giveUp(context, sentenceOf(error));
  }
}

function markPending(context: ActionContext): Promise<void> {
  const value = Buffer.from(context.run.id).toString('base64');
  return tryFor(context, LEADER_RETRY_MS, () =>
    writeKeys(context, pickServer(context), {
      keys: [{ key: PENDING_KEY, value, flags: '0' }],
      deletes: [],
    }),
  );
}

/** Compares the value, because the backup can hold the key of an earlier restore. */
function isPending(context: ActionContext): Promise<boolean> {
  const { gateway, run, signal } = context;
  return tryFor(context, LEADER_RETRY_MS, async () => {
    const live = gateway.save(pickServer(context), 'snapshot', { signal });
    let isFound = false;
    for await (const { value } of readKeys(live, { keys: [PENDING_KEY] })) {
      isFound = Buffer.from(value).toString() === run.id;
    }
    return isFound;
  });
}

/** Ends a restore that did not take effect. */
async function giveUp(
  context: ActionContext,
  why: string,
): Promise<TakenBackError> {
  try {
    const change = { keys: [], deletes: [PENDING_KEY] };
    // Recorded first: without the key, a resumed run would take the restore for done.
    await context.note(why, { code: 'restore-abandoned' });
    await writeKeys(context, pickServer(context), change);
    return new TakenBackError(why);
  } catch (error) {
    context.signal.throwIfAborted();
    if (error instanceof OvertakenError) throw error;
    return new TakenBackError(
      `${why} Delete the key ${PENDING_KEY} if it exists.`,
    );
  }
}

/** A lower bound of the Raft index at which the restore takes effect. */
function lastIndex({ inputs }: ActionContext): number {
  const indexes = [...(inputs()?.probes.values() ?? [])].map(probe =>
    probe.kind === 'consul' ? probe.raft?.commitIndex ?? 0 : 0,
  );
  return Math.max(0, ...indexes);
}
