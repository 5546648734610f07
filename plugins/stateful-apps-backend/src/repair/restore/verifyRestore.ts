import {
  ANNOTATION_ACCEPTED_LOSS,
  compareRestored,
  diffKeys,
  KeySelection,
} from '@stateful-apps/backstage-plugin-common';
import { isoTime } from '../../clock';
import { Act, ActionContext } from '../actions/ActionContext';
import { objectRef } from '../actions/objectRef';
import { UnfinishedError } from '../actions/UnfinishedError';
import {
  digestLive,
  notesWithCode,
  OpenBackup,
  openBackup,
} from './backupSource';

/** Compares a new snapshot of the cluster with the backup. */
export const verifyRestore: Act<'verify-restore'> = async (
  { backup: id, keys, prefix },
  context,
) => {
  const backup = await openBackup(context, id);
  if (keys !== undefined || prefix !== undefined) {
    return verifyKeys(context, backup, { keys, prefix });
  }
  const { counts, consul } = backup.manifest;
  if (!counts) {
    throw new UnfinishedError(
      'The backup was restored but not verified, because its records cannot be decoded. Check the keys and tokens that your clients need.',
    );
  }
  const sent = notesWithCode(context, 'restore-sent');
  const restoredAtIndex = Math.max(
    consul.index,
    ...sent.map(({ index = 0 }) => index),
  );
  const { isMatch, problems, notes } = compareRestored(
    await backup.digest(),
    await digestLive(context),
    { restoredAtIndex },
  );
  if (!isMatch) {
    throw new Error(
      ['The cluster does not match the backup.', ...problems].join(' '),
    );
  }
  return [
    `The cluster matches the backup. Keys: ${counts.keys}, tokens: ${counts.tokens}, policies: ${counts.policies}, config entries: ${counts.configEntries}.`,
    ...notes,
  ].join(' ');
};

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
export const acceptLoss: Act<'accept-loss'> = async ({ setUid }, context) => {
  const { gateway, inputs, run, clock, signal } = context;
  const lostAt = inputs()?.raft?.lost?.at;
  if (lostAt === undefined) return 'The app has no data loss status.';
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
