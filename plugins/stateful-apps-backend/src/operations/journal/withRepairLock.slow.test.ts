import { mockServices, TestDatabases } from '@backstage/backend-test-utils';
import { quorumLostInputs } from '@stateful-apps/engine/testUtils';
import { approvedRun } from '../../__testUtils__/approvedRun';
import { openDatabase } from '../../lib/database/openDatabase';
import { DatabaseRepairJournal } from './DatabaseRepairJournal';
import { withRepairLock } from './withRepairLock';

const databases = TestDatabases.create({ disableDocker: true });
const postgres = databases
  .eachSupportedId()
  .flat()
  .filter(id => id.startsWith('POSTGRES'));

jest.setTimeout(60_000);

(postgres.length > 0 ? describe : describe.skip)(
  'withRepairLock (requires PostgreSQL)',
  () => {
    it('allows a takeover if the holder is suspended inside a transaction', async () => {
      const knex = await databases.init(postgres[0]);
      // Knex logs the connection that PostgreSQL terminates.
      jest.spyOn(knex.client.logger, 'warn').mockImplementation();
      const database = mockServices.database({
        knex,
        migrations: { skip: false },
      });
      const journal = new DatabaseRepairJournal(await openDatabase(database));
      await journal.add(approvedRun(quorumLostInputs()));
      const [free] = await journal.open();
      const slept = (await journal.take(free, 'one'))!;
      const [seen] = await journal.open();

      let wake = () => {};
      const woken = new Promise<void>(resolve => {
        wake = resolve;
      });
      let written: Promise<void> | undefined;
      await new Promise<void>(asleep => {
        written = withRepairLock(knex, slept, { why: 'It sleeps.' }, () => {
          asleep();
          return woken;
        });
      });
      const hold = await journal.take(seen, 'two');
      expect(hold).toMatchObject({ holder: 'two', fence: slept.fence + 1 });

      wake();
      await expect(written).rejects.toThrow();
      // The retry after the failure reveals that the lock is lost.
      await expect(journal.beat(slept)).rejects.toMatchObject({
        name: 'LockLostError',
      });
      await journal.beat(hold!);
      const [{ why }] = await journal.list(free.ref);
      expect(why).toBeUndefined();
    });
  },
);
