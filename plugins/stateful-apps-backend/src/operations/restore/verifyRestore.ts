import { InputError } from '@backstage/errors';
import { KeySelection } from '@stateful-apps/backstage-plugin-common';
import { GatewayError, NO_TOKEN } from '@stateful-apps/backstage-plugin-node';
import { compareRestored } from '@stateful-apps/engine/backups';
import { RESTORED_KEY } from '../../consulBackups/diffSnapshots';
import { ActionContext, ActionHandler } from '../actions/ActionContext';
import {
  digestLive,
  errorSentence,
  notesWithCode,
  OpenBackup,
  openBackup,
  pickServer,
} from '../actions/backupSource';
import { UnfinishedError } from '../actions/errors';
import { writeKeys } from '../actions/writeKeys';
import { LockLostError } from '../journal/RepairJournal';
import { planKeys } from './checkKeys';
import { noteWithNames } from './report';

/** Compares a new snapshot of the cluster with the backup. */
export const verifyRestore: ActionHandler<'verify-restore'> = async (
  { backup: id, keys, prefix },
  context,
) => {
  const backup = await openBackup(context, id);
  if (keys !== undefined || prefix !== undefined) {
    return verifyKeys(context, backup, { keys, prefix });
  }
  // The snapshot may have too many records to compare, or an unknown layout.
  const expected = await backup.digest().catch(error => {
    if (!(error instanceof InputError)) throw error;
    throw new UnfinishedError(
      `The cluster could not be compared with the backup. ${error.message} Check the keys and tokens that your clients need.`,
    );
  });
  const sent = notesWithCode(context, 'restore-sent');
  const restoredAtIndex = Math.max(
    expected.index,
    ...sent.map(({ index = 0 }) => index),
  );
  const live = await digestLive(context);
  const { counts } = expected;
  const describe = (withNames: boolean) => {
    const options = { restoredAtIndex, withNames };
    const result = compareRestored(expected, live, options);
    const sentences = result.isMatch
      ? [
          `The cluster matches the backup. Keys: ${counts.keys}, tokens: ${counts.tokens}, policies: ${counts.policies}, config entries: ${counts.configEntries}.`,
          ...result.notes,
        ]
      : ['The cluster does not match the backup.', ...result.problems];
    return { isMatch: result.isMatch, text: sentences.join(' ') };
  };
  const { isMatch, text } = describe(false);
  const named = describe(true).text;
  if (isMatch) await checkRepairToken(context);
  if (isMatch && live.records.keys.has(RESTORED_KEY))
    await deleteRestoredKey(context);
  if (named !== text) await context.note(text, { restricted: { text: named } });
  if (!isMatch) throw new Error(text);
  return text;
};

/** The data is back, so a failure only leaves a note. */
async function deleteRestoredKey(context: ActionContext): Promise<void> {
  try {
    const change = { keys: [], deletes: [RESTORED_KEY] };
    await writeKeys(context, pickServer(context), change);
  } catch (error) {
    context.signal.throwIfAborted();
    if (error instanceof LockLostError) throw error;
    await context.note(
      `Delete the key ${RESTORED_KEY}, which this step could not: ${errorSentence(error)}`,
    );
  }
}

/** The restore replaced all tokens, so a token that is newer than the backup is gone. */
async function checkRepairToken(context: ActionContext): Promise<void> {
  const { gateway, signal } = context;
  const server = pickServer(context);
  const probe = context.inputs()?.probes.get(server.podUid);
  if (probe?.kind !== 'consul' || !probe.config?.acl) return;
  try {
    const { exitCode } = await gateway.run(
      { ...server, credential: undefined },
      { command: 'check-rights', rights: ['node:read'] },
      { signal },
    );
    if (exitCode === 0 || exitCode === NO_TOKEN) return;
    await context.note(
      'Consul does not accept the configured `repairToken` after the restore. Recreate it, and any other token that is newer than the backup, including the read `token`.',
      { code: 'token-rejected' },
    );
  } catch (error) {
    // The restore does not use this token, so it must not wait for it.
    if (!(error instanceof GatewayError)) throw error;
    await context.note(
      `The \`repairToken\` could not be checked: ${errorSentence(error)}`,
    );
  }
}

/** Consul acknowledged every write, so a difference is most likely a client's newer write. */
async function verifyKeys(
  context: ActionContext,
  backup: OpenBackup,
  selection: KeySelection,
): Promise<string> {
  const saved = await backup.digest(selection);
  const { writes, deletes, held } = planKeys(
    saved,
    await digestLive(context, selection),
  );
  if (held.length > 0) {
    await noteWithNames(
      context,
      count =>
        `Locked keys that were left alone: ${count(held)}. To restore them, stop their holders and restore again.`,
      'keys-held',
    );
  }
  const differing = [...writes.keys(), ...deletes.keys()];
  if (differing.length === 0) {
    const { keys } = saved.records;
    const matching = keys.size - held.filter(key => keys.has(key)).length;
    return `Selected keys that match the backup: ${matching}.`;
  }
  throw new UnfinishedError(
    await noteWithNames(
      context,
      count =>
        `Selected keys that differ from the backup again: ${count(differing)}. Check whether a client writes them.`,
    ),
  );
}
