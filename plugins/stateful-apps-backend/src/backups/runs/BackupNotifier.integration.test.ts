import { mockServices, TestDatabases } from '@backstage/backend-test-utils';
import { makeStatefulSet } from '../../__testUtils__/makeStatefulSet';
import { makeView } from '../../__testUtils__/makeView';
import { ManualClock } from '../../__testUtils__/ManualClock';
import { openDatabase } from '../../lib/database/openDatabase';
import { IncidentRecipients } from '../../notifications/IncidentRecipients';
import { AppStore } from '../../status/AppStore';
import { BackupNotifier } from './BackupNotifier';
import { BackupStates, setKeyOf } from './BackupStates';

const databases = TestDatabases.create({ ids: ['SQLITE_3'] });

it('tells the administrators who got an alert that the backups have recovered', async () => {
  const knex = await openDatabase(
    mockServices.database({
      knex: await databases.init('SQLITE_3'),
      migrations: { skip: false },
    }),
  );
  const clock = new ManualClock();
  const states = new BackupStates(knex, clock);
  const record = new AppStore(clock).put(makeView({}), makeStatefulSet());
  const [shop, admins] = ['group:default/shop', 'group:default/admins'];
  const send = jest.fn();
  const notify = async (state: 'failed' | 'ok', entityRefs: string[]) =>
    new BackupNotifier({
      notifications: { send },
      owners: {
        of: () => [shop],
        recipientsOf: async () => ({ entityRefs, reach: 'owners' }),
      },
      incidents: new IncidentRecipients(knex, clock),
      logger: mockServices.logger.mock(),
      delayMs: 0,
      states,
      clock,
    }).notify(
      record,
      await states.get(setKeyOf(record)),
      { status: { state } },
      {},
    );

  await notify('failed', [shop, admins]);
  await notify('ok', [shop]);
  await notify('failed', [shop]);
  expect(send.mock.calls.map(([it]) => it.recipients.entityRef)).toEqual([
    [shop, admins],
    [shop, admins],
    [shop],
  ]);
}, 60_000);
