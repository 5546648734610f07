import { KeyWrite } from '@stateful-apps/backstage-plugin-node';
import { readKeys } from '../../backups/snapshot/contents';
import { ActionHandler } from '../actions/ActionContext';
import { retryFor } from '../actions/retryFor';
import { writeKeys } from '../actions/writeKeys';
import {
  digestLive,
  LEADER_RETRY_MS,
  openBackup,
  pickServer,
} from './backupSource';

type KeyChanges = Parameters<typeof writeKeys>[2];

/** Bounds the values that are held in memory. `writeKeys` splits a batch into transactions. */
const BATCH_BYTES = 4 * 1024 * 1024;

/**
 * Makes the selected keys match the backup. Keys that already match are not
 * written, so their watchers do not fire and a repeated step does no extra work.
 */
export const restoreKeys: ActionHandler<'restore-keys'> = async (
  { backup: id, keys, prefix },
  context,
) => {
  const selection = { keys, prefix };
  const backup = await openBackup(context, id);
  const wanted = (await backup.digest(selection)).records.keys;
  const live = (await digestLive(context, selection)).records.keys;
  const write = (changes: KeyChanges) =>
    retryFor(context, LEADER_RETRY_MS, () =>
      writeKeys(context, pickServer(context), changes),
    );

  let batch: KeyWrite[] = [];
  let batchBytes = 0;
  let written = 0;
  for await (const { key, value, flags } of readKeys(
    backup.read(),
    selection,
  )) {
    if (live.get(key)?.digest === wanted.get(key)?.digest) continue;
    const encoded = Buffer.from(value).toString('base64');
    batch.push({ key, value: encoded, flags: flags.toString() });
    batchBytes += key.length + encoded.length;
    written += 1;
    if (batchBytes < BATCH_BYTES) continue;
    await write({ keys: batch, deletes: [] });
    batch = [];
    batchBytes = 0;
  }
  const deletes = [...live.keys()].filter(key => !wanted.has(key));
  if (batch.length + deletes.length > 0) await write({ keys: batch, deletes });
  return `Keys written: ${written}. Keys deleted: ${deletes.length}.`;
};
