import { mockServices, TestDatabases } from '@backstage/backend-test-utils';
import createKnex from 'knex';
import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { ManualClock } from '../../__testUtils__/ManualClock';
import { Teardown } from '../Teardown';
import { discardSilentConnections } from './discardSilentConnections';
import { isTemporary, openDatabase } from './openDatabase';
import { StartupRetry } from './StartupRetry';

jest.setTimeout(60_000);

const databases = TestDatabases.create({ disableDocker: true });
const postgres = databases
  .eachSupportedId()
  .flat()
  .find(id => id.startsWith('POSTGRES'));
const logger = mockServices.logger.mock();
const open = knex =>
  openDatabase(mockServices.database({ knex, migrations: { skip: false } }));

// This test needs a PostgreSQL server, so it is skipped without one.
(postgres ? describe : describe.skip)('a server (requires PostgreSQL)', () => {
  it("is temporary only in the directory of Backstage's embedded server", async () => {
    const knex = await databases.init(postgres!);
    expect(await isTemporary(knex)).toBe(false);
    await knex.transaction(async session => {
      // A temporary view takes precedence over the system's.
      await session.raw(
        "create temp view pg_settings as select 'data_directory' as name, '/tmp/backstage-dev-db-a1b2c3' as setting",
      );
      expect(await isTemporary(session)).toBe(true);
    });
  });
});

describe.each(databases.eachSupportedId())('the database on %s', id => {
  it('opens after a later release, unless its migration is incompatible', async () => {
    const knex = await open(await databases.init(id));
    await knex.migrate.down({ directory: `${__dirname}/../../../migrations` });
    await knex('knex_migrations').insert({
      name: '20990101_more.js',
      batch: 9,
    });
    await open(knex);
    expect(await knex.schema.hasTable('claim_records')).toBe(true);

    await knex('knex_migrations').insert({
      name: '20990102_rename_incompatible.js',
      batch: 10,
    });
    await expect(
      new StartupRetry({ clock: new ManualClock(), logger }).run(() =>
        open(knex),
      ),
    ).rejects.toThrow('A later release has migrated');
  });

  it('waits for the migration lock of another replica, also once that is overdue', async () => {
    const knex = await databases.init(id);
    await knex.migrate.currentVersion();
    await knex('knex_migrations_lock').update({ is_locked: 1 });
    knex.client.logger.warn = () => {};
    const clock = new ManualClock();
    const retry = new StartupRetry({ clock, logger });
    const opened = retry.run(() => open(knex));
    expect(
      await clock.advanceUntil(retry.overdue.then(String), 1000),
    ).toContain('already locked');

    await knex.migrate.forceFreeMigrationsLock();
    await clock.advanceUntil(opened);
    expect(await knex('repairs')).toEqual([]);
  });
});

// These tests need a PostgreSQL server, so they are skipped without one.
(postgres ? describe : describe.skip)(
  'connections that go silent (requires PostgreSQL)',
  () => {
    let clock;
    let knex;
    let proxy;
    let sockets;
    let stop;

    beforeEach(async () => {
      const { connection } = (await databases.init(postgres)).client.config;
      sockets = [];
      proxy = createServer(client => {
        const server = connect(connection.port, connection.host);
        client.pipe(server).pipe(client);
        sockets.push(
          client.on('error', () => {}),
          server,
        );
      }).listen(0, '127.0.0.1');
      await once(proxy, 'listening');
      knex = createKnex({
        client: 'pg',
        connection: {
          ...connection,
          password: connection.password,
          host: '127.0.0.1',
          port: proxy.address().port,
        },
        log: { warn() {} },
      });
      clock = new ManualClock();
      stop = discardSilentConnections(knex, clock);
      await Promise.all([1, 2, 3].map(() => knex.raw('select pg_sleep(0.05)')));
      await clock.advance(60_000);
      for (const socket of sockets) socket.unpipe();
    });
    afterEach(async () => {
      for (const socket of sockets) socket.destroy();
      await knex.destroy();
      proxy.close();
    });

    it.each([
      ['query', () => knex.raw('select 1')],
      ['transaction', () => knex.transaction(tx => tx.raw('select 1'))],
    ])('fail one %s, and are all replaced', async (_, query) => {
      const result = query().catch(String);
      await clock.advance(30_000);

      expect(await result).toContain('did not respond');
      expect((await knex.raw('select 1 as one')).rows).toEqual([{ one: 1 }]);
    });

    it('leave no listener on the pool after the shutdown', () => {
      const { emitter } = knex.client.pool;
      const counts = () => [
        emitter.listenerCount('acquireSuccess'),
        emitter.listenerCount('release'),
        knex.listenerCount('query'),
      ];
      const before = counts();
      discardSilentConnections(knex, clock)();
      expect(counts()).toEqual(before);
    });

    it('do not hold up the shutdown', async () => {
      const poll = knex.raw('select 1').catch(String);
      const teardown = new Teardown(clock, logger);
      teardown.add(stop, () => poll);
      const stopped = teardown.run();
      await clock.advance(10_000);
      await stopped;

      expect(await poll).toContain('did not respond');
    });
  },
);
