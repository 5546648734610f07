import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { compareState } from '@stateful-apps/engine/backups';
import {
  findLeftovers,
  oomKilledSince,
} from '@stateful-apps/engine/operations';
import { readKeys } from '../../consulBackups/archive/contents';
import { sleep } from '../../lib/clock';
import { ActionContext, ActionHandler } from '../actions/ActionContext';
import {
  digestLive,
  errorSentence,
  LEADER_RETRY_MS,
  mustRetry,
  notesWithCode,
  OpenBackup,
  openBackup,
  pickServer,
} from '../actions/backupSource';
import { requireDataSpace } from '../actions/diskSpace';
import { ActionUndoneError } from '../actions/errors';
import { requireMemory } from '../actions/requireMemory';
import { restoreThrough } from '../actions/restorePath';
import { retryFor } from '../actions/retryFor';
import { currentServers } from '../actions/servers';
import { writeKeys } from '../actions/writeKeys';
import { LockLostError } from '../journal/RepairJournal';
import { JournalNote } from '../journal/restricted';
import { measuredMemory } from './prepare';
import { sessionDigest } from './report';

/**
 * Written just before a restore, which removes it with all other keys. After a
 * lost answer or a crash, the key shows whether the restore took effect.
 */
const PENDING_KEY = 'stateful-apps/restore-pending';

/** A snapshot that crashes the leader looks like a lost answer, so attempts are limited. */
const MAX_ATTEMPTS = 3;

/** An unanswered restore gets 20 s plus one second per megabyte before it is sent again. */
const SETTLE_MS = 20_000;
const SETTLE_BYTES_PER_MS = 1_000;
const MAX_SETTLE_MS = 8 * 60_000;
/** Each check reads a snapshot of the live cluster. */
const SETTLE_CHECKS = 5;

const RESTORED = 'Consul restored the backup.';

/** Restores at most once: a second restore would discard what clients wrote after the first. */
export const restoreBackup: ActionHandler<'restore-backup'> = async (
  { backup: id },
  context,
) => {
  const [abandoned] = notesWithCode(context, 'restore-abandoned');
  if (abandoned) throw await giveUp(context, abandoned.text);
  const attempts = notesWithCode(context, 'restore-sent').length;
  if (attempts > 0 && (await hasLanded(context, id))) return RESTORED;
  if (attempts > 0 && hasRunOutOfMemory(context)) {
    throw new Error(
      `The backup is not sent again, because that could kill another server. The restore has not taken effect while the key ${PENDING_KEY} exists.`,
    );
  }
  if (attempts >= MAX_ATTEMPTS) {
    throw new Error(
      `The outcome is unknown: ${attempts} attempts to restore the backup got no answer. The restore has not taken effect while the key ${PENDING_KEY} exists. Check the leader's log and, for a large backup, \`backend.server.requestTimeout\` and Consul's \`http_config.read_timeout\` and \`http_config.write_timeout\`.`,
    );
  }
  const backup = await beforeRestore(context, async () => {
    const opened = await openBackup(context, id);
    if (attempts === 0) await markPending(context);
    return opened;
  });
  const restricted = await compareBeforeRestore(context, backup);
  // An earlier attempt took effect in the meantime.
  if (!restricted && attempts > 0) return RESTORED;
  if (attempts === 0)
    await beforeRestore(context, () => checkRoom(context, backup));
  await context.note(
    `Sending the backup to Consul (attempt ${attempts + 1}).`,
    {
      code: 'restore-sent',
      index: lastIndex(context),
      restricted,
    },
  );
  try {
    await restoreThrough(context, pickServer(context), backup.read());
    return RESTORED;
  } catch (error) {
    if (mustRetry(context, error)) throw error;
    // Consul can report an error after it has replaced its state.
    if (!(await isPending(context))) return RESTORED;
    if (blamesSnapshot(error)) {
      await context.note('Consul refused the backup.', {
        code: 'backup-refused',
      });
    }
    throw await giveUp(context, errorSentence(error));
  }
};

/** Repeats the prechecks, because the snapshots since then took memory and disk space too. */
async function checkRoom(
  context: ActionContext,
  { manifest }: OpenBackup,
): Promise<void> {
  const servers = currentServers(context);
  await requireDataSpace(context, servers, manifest.snapshot.stateBytes);
  const bytes = measuredMemory(context.run);
  if (bytes) await requireMemory(context, servers, bytes);
}

function hasRunOutOfMemory(context: ActionContext): boolean {
  const [sent] = notesWithCode(context, 'restore-sent');
  const inputs = context.inputs();
  return inputs !== undefined && oomKilledSince(inputs, sent.at).length > 0;
}

/** Consul has no error codes. A full disk, a timeout or a lost leader is no reason to fall back to older data. */
function blamesSnapshot(error: unknown): boolean {
  return (
    error instanceof GatewayError &&
    /failed to (decompress snapshot|read snapshot file)|unsupported snapshot version|unrecognized msg type/i.test(
      error.message,
    ) &&
    !/no space left|i\/o timeout|connection reset/.test(error.message)
  );
}

/** Waits for an unanswered restore, which Consul may still be unpacking. */
async function hasLanded(context: ActionContext, id: string): Promise<boolean> {
  const { clock, signal } = context;
  const { bytes } = (await openBackup(context, id)).manifest.snapshot;
  const settleMs = Math.min(
    SETTLE_MS + bytes / SETTLE_BYTES_PER_MS,
    MAX_SETTLE_MS,
  );
  for (let check = 0; check < SETTLE_CHECKS; check++) {
    if (!(await isPending(context))) return true;
    await sleep(clock, settleMs / SETTLE_CHECKS, signal);
    signal.throwIfAborted();
  }
  return !(await isPending(context));
}

/**
 * Records what the restore will change, and what the steps after it must clean
 * up. A cluster that cannot take a snapshot must still be restorable.
 *
 * @returns `undefined` if the snapshot lacks the pending key.
 */
async function compareBeforeRestore(
  context: ActionContext,
  backup: OpenBackup,
): Promise<JournalNote['restricted']> {
  try {
    const saved = await backup.digest();
    let isMarked = false;
    const live = await digestLive(context, undefined, ({ key, value }) => {
      if (key !== PENDING_KEY) return;
      isMarked = Buffer.from(value).toString() === context.run.id;
    });
    if (!isMarked) return undefined;
    for (const { records } of [saved, live]) records.keys.delete(PENDING_KEY);
    const found = findLeftovers(saved, live);
    const endedSessions = found.endedSessions.map(sessionDigest);
    const leftovers = { ...found, endedSessions };
    return { changes: compareState(saved, live), leftovers };
  } catch (error) {
    context.signal.throwIfAborted();
    await context.note(
      `The cluster could not be compared with the backup: ${errorSentence(error)}`,
    );
    return {};
  }
}

async function beforeRestore<T>(
  context: ActionContext,
  task: () => Promise<T>,
): Promise<T> {
  try {
    return await task();
  } catch (error) {
    if (mustRetry(context, error)) throw error;
    throw await giveUp(context, errorSentence(error));
  }
}

function markPending(context: ActionContext): Promise<void> {
  const value = Buffer.from(context.run.id).toString('base64');
  return retryFor(context, LEADER_RETRY_MS, () =>
    writeKeys(context, pickServer(context), {
      keys: [{ key: PENDING_KEY, value, flags: '0' }],
      deletes: [],
    }),
  );
}

/** Compares the value, because the backup can hold the key of an earlier restore. */
function isPending(context: ActionContext): Promise<boolean> {
  const { gateway, run, signal } = context;
  return retryFor(context, LEADER_RETRY_MS, async () => {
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
): Promise<ActionUndoneError> {
  try {
    const change = { keys: [], deletes: [PENDING_KEY] };
    // Recorded first: without the key, a resumed run would take the restore for done.
    await context.note(why, { code: 'restore-abandoned' });
    await writeKeys(context, pickServer(context), change);
    return new ActionUndoneError(why);
  } catch (error) {
    context.signal.throwIfAborted();
    if (error instanceof LockLostError) throw error;
    return new ActionUndoneError(
      `${why} Delete the key ${PENDING_KEY} if it exists.`,
    );
  }
}

/** A lower bound of the Raft index at which the restore takes effect. */
function lastIndex({ inputs }: ActionContext): number {
  const indexes = [...(inputs()?.probes.values() ?? [])].map(probe =>
    probe.kind === 'consul' ? (probe.raft?.commitIndex ?? 0) : 0,
  );
  return Math.max(0, ...indexes);
}
