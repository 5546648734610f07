import { Knex } from 'knex';
import { isSqlite } from '../../lib/database/openDatabase';
import { LockLostError, RepairHold } from './RepairJournal';
import { RepairRow } from './rows';

/**
 * Changes a repair and what belongs to it, all or nothing. Writing its row first
 * makes others wait, until it is known who holds it.
 *
 * @throws OvertakenError
 */
export async function withRepairLock(
  knex: Knex,
  { id, holder }: RepairHold,
  change: Partial<RepairRow> = {},
  also: (tx: Knex.Transaction) => Promise<void> = async () => {},
): Promise<void> {
  await knex.transaction(async tx => {
    if (!isSqlite(knex)) {
      // Whoever falls asleep in here would keep the row from all who take over.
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
