import { RepairRun } from '@stateful-apps/backstage-plugin-common';
import {
  memoryToRestore,
  memoryToWrite,
} from '@stateful-apps/engine/operations';
import { BadBackupFileError } from '../../consulBackups/repository/BackupFiles';
import { InvalidSnapshotError } from '../../consulBackups/archive/archive';
import { PEER_CHANGE_NOTE } from '../../gateway/snapshotRefusal';
import { ActionContext, ActionHandler } from '../actions/ActionContext';
import {
  errorSentence,
  openBackup,
  pickServer,
  requireSource,
} from '../actions/backupSource';
import { acceptsLowMemory, requireMemory } from '../actions/requireMemory';
import {
  checkRestorePath,
  EmptyClusterError,
  obstacleIn,
} from '../actions/restorePath';
import { retryFor } from '../actions/retryFor';
import { currentServers } from '../actions/servers';
import { LockLostError } from '../journal/RepairJournal';
import { notesOf } from '../journal/restricted';
import { checkKeys, describeEmptySelection } from './checkKeys';

/** Covers a server that restarts during the check, without delaying a refusal for long. */
const CHECK_RETRY_MS = 5_000;

/** Consul updates its metrics at this interval. */
const METRICS_MS = 10_000;
/** Go collects garbage at least every two minutes. */
const COLLECTION_MS = 120_000 + METRICS_MS;

/** Proves, without changing anything, that the file is intact and that Consul can take it. */
export const checkRestore: ActionHandler<'check-restore'> = async (
  { backup: id, keys, prefix },
  context,
) => {
  const { signal } = context;
  const backup = await openBackup(context, id);
  const summary = await requireSource(context)
    .repository.verify(backup.manifest, { signal })
    .catch(async error => {
      signal.throwIfAborted();
      // An unreachable store or a missing key is no reason to fall back to older data.
      if (
        error instanceof BadBackupFileError ||
        error instanceof InvalidSnapshotError
      ) {
        await context.note('The backup failed verification.', {
          code: 'backup-refused',
        });
      }
      throw new Error(errorSentence(error));
    });

  if (keys !== undefined || prefix !== undefined) {
    const selection = { keys, prefix };
    const { saved, plan, sizes } = await checkKeys(context, backup, selection);
    // A key that only the cluster has is deleted, or held.
    if (saved.records.keys.size + plan.deletes.size + plan.held.length === 0)
      throw new Error(describeEmptySelection(selection));
    await checkMemory(context, memoryToWrite(sizes));
    return `The backup is intact, and Consul can accept every change. Keys to write: ${plan.writes.size}, to delete: ${plan.deletes.size}, locked and left alone: ${plan.held.length}.`;
  }
  // Consul holds the archive and the unpacked state in temporary files.
  const snapshotBytes = summary.bytes + (summary.stateBytes ?? 0);
  let tmpfsBytes = 0;
  await retryFor(context, CHECK_RETRY_MS, () =>
    checkRestorePath(context, pickServer(context), {
      snapshotBytes,
      stateBytes: summary.stateBytes,
      receivers: currentServers(context),
      onTempInMemory: () => {
        tmpfsBytes = snapshotBytes;
      },
      snapshotHasToken: async accessorId =>
        (await backup.digest()).records.tokens.has(accessorId),
    }),
  ).catch(error => {
    const inputs = context.inputs();
    if (!inputs || !(error instanceof EmptyClusterError)) throw error;
    throw new Error(obstacleIn(error, inputs));
  });
  await checkMemory(context, memoryToRestore(summary) + tmpfsBytes);
  return 'The backup is intact, and Consul can accept it.';
};

/** Records the need even if the check fails, because the next plan uses it. */
async function checkMemory(
  context: ActionContext,
  memoryBytes: number,
): Promise<void> {
  await context.note("Checking the servers' memory.", {
    restricted: { memoryBytes },
  });
  // Garbage in the heap must not overrule an accepted risk.
  const result = await retryFor(
    context,
    acceptsLowMemory(context.run) ? COLLECTION_MS : 0,
    () => requireMemory(context, currentServers(context), memoryBytes),
    { pauseMs: METRICS_MS },
  );
  await context.note(result);
}

/** The memory that `checkRestore` has found each server to need, in bytes. */
export function measuredMemory(run: RepairRun): number | undefined {
  return notesOf(run).findLast(it => it.restricted?.memoryBytes)?.restricted
    ?.memoryBytes;
}

/** Backs up the current data, so that the restore can be undone. */
export const takeSafetyBackup: ActionHandler<'safety-backup'> = async (
  _,
  context,
) => {
  const { run, signal } = context;
  try {
    const { id } = await requireSource(context).taker.take(run.ref, {
      trigger: 'safety',
      isForUndo: true,
      createdBy: run.approvedBy,
      signal,
      onWait: () => context.note(PEER_CHANGE_NOTE),
    });
    await context.note(`The safety backup is ${id}.`, {
      code: 'safety-backup-taken',
      backup: id,
    });
    return 'The safety backup was stored and verified.';
  } catch (error) {
    signal.throwIfAborted();
    if (error instanceof LockLostError) throw error;
    await context.note('The safety backup failed.', {
      code: 'safety-backup-failed',
    });
    // A plain error ends the run, so that the user decides whether to go on.
    throw new Error(
      `The safety backup failed: ${errorSentence(error)} Fix the cause, or restore without a safety backup.`,
    );
  }
};
