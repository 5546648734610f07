import { InputError } from '@backstage/errors';
import {
  ANNOTATION_ACCEPTED_LOSS,
  compareRestored,
  diffKeys,
  KeySelection,
} from '@stateful-apps/backstage-plugin-common';
import { GatewayError, NO_TOKEN } from '@stateful-apps/backstage-plugin-node';
import { isoTime } from '../../lib/clock';
import { ActionContext, ActionHandler } from '../actions/ActionContext';
import { UnfinishedError } from '../actions/errors';
import { objectRef } from '../actions/pods';
import {
  digestLive,
  errorSentence,
  notesWithCode,
  OpenBackup,
  openBackup,
  pickServer,
} from './backupSource';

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
      `The backup was restored but not verified. ${error.message} Check the keys and tokens that your clients need.`,
    );
  });
  const sent = notesWithCode(context, 'restore-sent');
  const restoredAtIndex = Math.max(
    expected.index,
    ...sent.map(({ index = 0 }) => index),
  );
  const { isMatch, problems, notes } = compareRestored(
    expected,
    await digestLive(context),
    { restoredAtIndex },
  );
  if (!isMatch) {
    throw new Error(
      ['The cluster does not match the backup.', ...problems].join(' '),
    );
  }
  await checkRepairToken(context);
  const { counts } = expected;
  return [
    `The cluster matches the backup. Keys: ${counts.keys}, tokens: ${counts.tokens}, policies: ${counts.policies}, config entries: ${counts.configEntries}.`,
    ...notes,
  ].join(' ');
};

/** The restore replaced all tokens, so a token that is newer than the backup is gone. */
async function checkRepairToken(context: ActionContext): Promise<void> {
  const { gateway, signal } = context;
  const server = pickServer(context);
  const probe = context.inputs()?.probes.get(server.podUid);
  if (probe?.kind !== 'consul' || !probe.config?.acl) return;
  let warning: string;
  try {
    const { exitCode } = await gateway.run(
      { ...server, credential: undefined },
      { command: 'check-rights', rights: ['node:read'] },
      { signal },
    );
    if (exitCode === 0 || exitCode === NO_TOKEN) return;
    warning =
      'Consul does not accept the configured `repairToken` after the restore. Recreate it, and any other token that is newer than the backup, including the read `token`.';
  } catch (error) {
    // The restore does not use this token, so it must not wait for it.
    if (!(error instanceof GatewayError)) throw error;
    warning = `The \`repairToken\` could not be checked: ${errorSentence(
      error,
    )}`;
  }
  await context.note(warning);
}

/** Consul acknowledged every write, so a difference is most likely a client's newer write. */
async function verifyKeys(
  context: ActionContext,
  backup: OpenBackup,
  selection: KeySelection,
): Promise<string> {
  const { totals, items } = diffKeys(
    await backup.digest(selection),
    await digestLive(context, selection),
    1,
  );
  if (items.length === 0) {
    return `The selected keys match the backup: ${totals.unchanged}.`;
  }
  const count = totals.added + totals.changed + totals.removed;
  throw new UnfinishedError(
    `Not verified: ${count} of the selected keys differ from the backup again, such as "${items[0].key}". Check whether a client writes them.`,
  );
}

/** Clears `RecreatedEmpty` with the annotation that an operator would set. */
export const acceptLoss: ActionHandler<'accept-loss'> = async (
  { setUid },
  context,
) => {
  const { gateway, inputs, run, clock, signal } = context;
  const lostAt = inputs()?.raft?.lost?.at;
  if (lostAt === undefined) return 'The app has no data loss status.';
  const { afterLossAt, createdAt = '', counts } = run.plan.backup ?? {};
  const isOfEmptyCluster =
    afterLossAt !== undefined &&
    (Date.parse(createdAt) >= Date.parse(lostAt) || counts?.keys === 0);
  if (isOfEmptyCluster) {
    return 'The backup lacks the lost data, so the data loss status stays.';
  }
  const [sent] = notesWithCode(context, 'restore-sent');
  if (Date.parse(lostAt) > Date.parse(sent.at)) {
    throw new UnfinishedError(
      `A data loss was detected at ${lostAt}, after the restore began. Check the data before you acknowledge that loss.`,
    );
  }
  const annotations = { [ANNOTATION_ACCEPTED_LOSS]: isoTime(clock) };
  await gateway.patchObject(
    objectRef(context, 'statefulsets', run.ref.name),
    { metadata: { uid: setUid, annotations } },
    { signal },
  );
  return `The StatefulSet has the annotation ${ANNOTATION_ACCEPTED_LOSS}, so the data loss status is cleared.`;
};
