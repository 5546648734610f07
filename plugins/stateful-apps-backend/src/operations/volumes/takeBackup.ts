import { PEER_CHANGE_NOTE } from '../../gateway/snapshotRefusal';
import { ActionHandler } from '../actions/ActionContext';
import { errorSentence, requireSource } from '../actions/backupSource';
import { LockLostError } from '../journal/RepairJournal';

/** Stores a safety backup next to the scheduled ones. */
export const takeBackup: ActionHandler<'take-backup'> = async (_, context) => {
  const { run, signal } = context;
  try {
    const { id } = await requireSource(context).taker.take(run.ref, {
      trigger: 'safety',
      createdBy: run.approvedBy,
      signal,
      onWait: () => context.note(PEER_CHANGE_NOTE),
    });
    const done = `Backup ${id} was stored and verified.`;
    await context.note(done, { backup: id });
    return done;
  } catch (error) {
    signal.throwIfAborted();
    if (error instanceof LockLostError) throw error;
    throw new Error(
      `The backup failed: ${errorSentence(error)} Nothing was changed.`,
    );
  }
};
