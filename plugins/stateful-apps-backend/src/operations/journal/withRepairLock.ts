import { Knex } from 'knex';
import { isSqlite } from '../../lib/database/openDatabase';
import { LockLostError, RepairHold } from './RepairJournal';
import { RepairRow } from './rows';

/**
 * Changes a repair and its related rows in one transaction. The repair's row is
 * updated first, which locks it and proves the hold.
 *
 * @throws LockLostError
 */
export async function withRepairLock(
  knex: Knex,
  { id, holder }: RepairHold,
  change: Partial<RepairRow> = {},
  also: (tx: Knex.Transaction) => Promise<void> = async () => {},
): Promise<void> {
  await knex.transaction(async tx => {
    if (!isSqlite(knex)) {
      // A process that is suspended here would otherwise lock the row against
      // its successor.
      await tx.raw("set local idle_in_transaction_session_timeout = '5s'");
    }
    const held = await tx<RepairRow>('repairs')
      .where({ id, holder, state: 'running' })
      .update({ ...change, beats: tx.raw('beats + 1') });
    if (held === 0) {
      throw new LockLostError(
        `Repair ${id} has ended, or another backend replica has taken it over.`,
      );
    }
    await also(tx);
  });
}
