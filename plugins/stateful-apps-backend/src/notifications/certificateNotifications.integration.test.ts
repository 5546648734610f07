import { mockServices, TestDatabases } from '@backstage/backend-test-utils';
import { Knex } from 'knex';
import { makeStatefulSet } from '../__testUtils__/makeStatefulSet';
import { makeView } from '../__testUtils__/makeView';
import { ManualClock } from '../__testUtils__/ManualClock';
import { openDatabase } from '../lib/database/openDatabase';
import { AppStore } from '../status/AppStore';
import { startCertificateNotifications } from './certificateNotifications';

const DAY_MS = 86_400_000;

jest.setTimeout(60_000);

describe('certificate notifications', () => {
  const databases = TestDatabases.create({ ids: ['SQLITE_3'] });
  let clock: ManualClock;
  let knex: Knex;
  const send = jest.fn();

  /** Starts a backend replica. The result shows it a certificate. */
  function start() {
    const apps = new AppStore(clock);
    startCertificateNotifications({
      config: mockServices.rootConfig(),
      apps,
      knex,
      notifications: { send },
      owners: {
        recipientsOf: async ({ view }) => ({
          entityRefs: view.entityRefs,
          reach: 'owners',
        }),
      },
      clock,
      logger: mockServices.logger.mock(),
    });
    return async (certificateExpiresAt: string) => {
      const view = makeView({ entityRefs: ['component:default/consul'] });
      const timeline = clock.elapsed();
      apps.put({ ...view, certificateExpiresAt, timeline }, makeStatefulSet());
      // SQLite has one connection, so these queue behind the notifier's queries.
      for (let turn = 0; turn < 10; turn += 1) await knex.raw('select 1');
    };
  }

  beforeEach(async () => {
    send.mockReset();
    clock = new ManualClock('2026-11-01T00:00:00Z');
    knex = await openDatabase(
      mockServices.database({
        knex: await databases.init('SQLITE_3'),
        migrations: { skip: false },
      }),
    );
  });

  it('go out 30 days before each expiry, once across replicas', async () => {
    const [first, second] = [start(), start()];
    await first('2026-12-02T00:00:00Z');
    expect(send).not.toHaveBeenCalled();
    await clock.advance(2 * DAY_MS);
    await first('2026-12-02T00:00:00Z');
    await second('2026-12-02T00:00:00Z');
    await clock.advance(365 * DAY_MS);
    await second('2027-11-20T00:00:00Z');
    expect(send.mock.calls.map(([{ payload }]) => payload.title)).toEqual([
      expect.stringMatching(/expires on 2026-12-02$/),
      expect.stringMatching(/expires on 2027-11-20$/),
    ]);
  });

  it('are retried after a failure', async () => {
    const see = start();
    send.mockRejectedValueOnce(new Error('The inbox is down.'));
    for (const minutes of [0, 1, 10, 10]) {
      await clock.advance(minutes * 60_000);
      await see('2026-11-20T00:00:00Z');
    }
    expect(send).toHaveBeenCalledTimes(2);
  });
});
