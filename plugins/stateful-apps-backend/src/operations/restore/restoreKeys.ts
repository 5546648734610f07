import {
  cleanText,
  HIDDEN_NAME,
  KeyLimits,
  listSome,
} from '@stateful-apps/backstage-plugin-common/internal';
import { KeyWrite } from '@stateful-apps/backstage-plugin-node';
import { readKeys } from '../../consulBackups/archive/contents';
import { ActionContext, ActionHandler } from '../actions/ActionContext';
import {
  digestLive,
  errorSentence,
  mustRetry,
  OpenBackup,
  openBackup,
  runInLeader,
} from '../actions/backupSource';
import { ActionUndoneError } from '../actions/errors';
import { inTransactions } from '../actions/writeKeys';
import { notesOf } from '../journal/restricted';
import { checkKeys, KeyPlan, planKeys } from './checkKeys';

/** A key that a client changes during the restore is read and written again, this often at most. */
const MAX_ROUNDS = 3;

/**
 * Makes the selected keys match the backup. Each write is a check-and-set, so
 * a key that a client locks in the meantime is left alone too.
 */
export const restoreKeys: ActionHandler<'restore-keys'> = async (
  { backup: id, keys, prefix },
  context,
) => {
  const begun = notesOf(context.run).find(it => it.restricted?.keyCounts);
  const { backup, saved, plan, limits, changes } = await openBackup(context, id)
    .then(async opened => ({
      backup: opened,
      ...(await checkKeys(context, opened, { keys, prefix })),
    }))
    .catch(error => {
      if (context.isRepeated || mustRetry(context, error)) throw error;
      throw new ActionUndoneError(errorSentence(error));
    });
  // An earlier attempt's writes no longer differ, so its plan is the basis of the counts.
  const planned = begun?.restricted?.keyCounts ?? {
    writes: plan.writes.size,
    deletes: plan.deletes.size,
  };
  if (!begun) {
    const text = `Keys to write: ${planned.writes}. Keys to delete: ${planned.deletes}.`;
    const selected = listSome(
      (keys ?? [prefix!]).map(it => cleanText(it, 300)),
    );
    await context.note(text, {
      code: 'restore-compared',
      restricted: {
        text: `${text} Selected: ${selected}.`,
        changes,
        keyCounts: planned,
      },
    });
  }

  // Keys that were locked after the first comparison.
  const skipped = { writes: 0, deletes: 0 };
  const reread = async (): Promise<void> => {
    const now = planKeys(saved, await digestLive(context, { keys, prefix }));
    const held = new Set(now.held);
    for (const kind of ['writes', 'deletes'] as const) {
      for (const key of [...plan[kind].keys()]) {
        const index = now[kind].get(key);
        if (index === undefined) plan[kind].delete(key);
        else plan[kind].set(key, index);
        if (held.has(key)) skipped[kind] += 1;
      }
    }
  };
  const done = (kind: 'writes' | 'deletes') =>
    Math.max(0, planned[kind] - plan[kind].size - skipped[kind]);
  const counts = () =>
    `Keys written: ${done('writes')}. Keys deleted: ${done('deletes')}.`;
  const left = () => plan.writes.size + plan.deletes.size;

  try {
    for (let round = 0; round < MAX_ROUNDS && left() > 0; round++) {
      await apply(context, backup, plan, limits);
      if (left() > 0) await reread();
    }
  } catch (error) {
    if (mustRetry(context, error)) throw error;
    const named = errorSentence(error);
    // Consul quotes the key of a write that it rejects.
    const text = named.replace(/".*"/s, `"${HIDDEN_NAME}"`);
    if (text !== named)
      await context.note(text, { restricted: { text: named } });
    throw new Error(`${text} ${counts()} Keys not restored: ${left()}.`);
  }
  if (done('writes') + done('deletes') === 0)
    await context.note('No key was changed.', { code: 'keys-unchanged' });
  // The run's result quotes this. The next step reports the locked keys.
  return left() > 0
    ? `${counts()} Keys that a client kept changing: ${left()}.`
    : counts();
};

/** Sends the plan's changes, and removes from it each that Consul has applied. */
async function apply(
  context: ActionContext,
  backup: OpenBackup,
  { writes, deletes }: KeyPlan,
  limits: KeyLimits,
): Promise<void> {
  async function* values(): AsyncGenerator<KeyWrite> {
    if (writes.size === 0) return;
    const selection = { keys: [...writes.keys()] };
    for await (const it of readKeys(backup.read(), selection)) {
      const value = Buffer.from(it.value).toString('base64');
      yield { key: it.key, value, flags: it.flags.toString() };
    }
  }
  const changes = { keys: values(), deletes: [...deletes.keys()] };
  for await (const batch of inTransactions(changes, limits)) {
    const names = [...batch.keys.map(({ key }) => key), ...batch.deletes];
    const indexes = names.map(key => writes.get(key) ?? deletes.get(key)!);
    const printed = await runInLeader(context, {
      command: 'write-keys',
      ...batch,
      indexes,
    });
    const stale: number[] = JSON.parse(printed || '[]');
    for (const key of names.filter((_, at) => !stale.includes(at))) {
      writes.delete(key);
      deletes.delete(key);
    }
  }
}
