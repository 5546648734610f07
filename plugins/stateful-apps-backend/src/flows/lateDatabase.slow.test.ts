import { authServiceFactory } from '@backstage/backend-defaults/auth';
import { databaseServiceFactory } from '@backstage/backend-defaults/database';
import { mockServices, TestDatabases } from '@backstage/backend-test-utils';
import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { FakeGateway } from '../__testUtils__/FakeGateway';
import { ManualClock } from '../__testUtils__/ManualClock';
import { startPlugin } from '../__testUtils__/startPlugin';

jest.setTimeout(120_000);

const databases = TestDatabases.create({ disableDocker: true });
const postgres = databases
  .eachSupportedId()
  .flat()
  .find(id => id.startsWith('POSTGRES'));

// These tests need a PostgreSQL server, so they are skipped without one.
(postgres ? describe : describe.skip)(
  'a database that is down at the start (requires PostgreSQL)',
  () => {
    let sockets;
    let proxy;
    afterEach(() => {
      for (const socket of sockets) socket.destroy();
      proxy.close();
    });

    /** The database returns after three connection attempts. */
    async function start(...features) {
      const { connection } = (await databases.init(postgres)).client.config;
      // knex prints each failed connection.
      jest.spyOn(console, 'log').mockImplementation(() => {});
      sockets = [];
      proxy = createServer(client => {
        if (sockets.push(client.on('error', () => {})) <= 3) {
          client.destroy();
          return;
        }
        const server = connect(connection.port, connection.host);
        client.pipe(server).pipe(client);
        sockets.push(server);
      }).listen(0, '127.0.0.1');
      await once(proxy, 'listening');
      const { user, password, database: name } = connection;
      const { port } = proxy.address();
      const database = {
        client: 'pg',
        ensureExists: false,
        connection: { user, password, host: '127.0.0.1', port },
        plugin: { 'stateful-apps': { connection: { database: name } } },
      };
      const clock = new ManualClock();
      const after = clock.after.bind(clock);
      let retries = 0;
      // Skips the pause after each refused connection.
      jest.spyOn(clock, 'after').mockImplementation((ms, callback) => {
        if (ms === 2_000 && retries++ < 3)
          setImmediate(() => clock.advance(ms));
        return after(ms, callback);
      });
      const logger = mockServices.logger.mock({ child: () => logger });
      return startPlugin({
        gateway: new FakeGateway(),
        clock,
        config: { backend: { database } },
        features: [databaseServiceFactory, logger.factory, ...features],
      });
    }

    it('delays readiness until it returns', async () => {
      const { url, stop } = await start();
      const answers = await Promise.all([
        fetch(new URL('/.backstage/health/v1/readiness', url)),
        fetch(`${url}/openapi.json`),
      ]);
      await stop();
      expect(answers.map(it => it.status)).toEqual([200, 200]);
    });

    it("fails Backstage's key store before the plugin runs, as the manual says", async () => {
      await expect(start(authServiceFactory)).rejects.toThrow("'core.auth'");
    });
  },
);
