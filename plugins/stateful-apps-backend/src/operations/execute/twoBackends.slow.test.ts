import { mockServices, TestDatabases } from '@backstage/backend-test-utils';
import { quorumLostInputs } from '@stateful-apps/engine/testUtils';
import { ChildBackend, ClusterCall } from '../../__testUtils__/ChildBackend';
import { FakeRepairGateway } from '../../__testUtils__/FakeRepairGateway';
import { openDatabase } from '../../lib/database/openDatabase';
import { DatabaseRepairJournal } from '../journal/DatabaseRepairJournal';

const inputs = quorumLostInputs();
const { ref } = inputs;

const databases = TestDatabases.create({ disableDocker: true });
const postgres = databases
  .eachSupportedId()
  .flat()
  .filter(id => id.startsWith('POSTGRES'));

// Each backend takes seconds to start, and a takeover requires 15 s without a
// heartbeat.
jest.setTimeout(240_000);

async function until(isMet: () => boolean | Promise<boolean>): Promise<void> {
  while (!(await isMet())) await new Promise(go => setTimeout(go, 50));
}

(postgres.length > 0 ? describe : describe.skip)(
  'two backends on one database (requires PostgreSQL)',
  () => {
    it('start one of fifty repairs; a backend that was suspended during a takeover changes nothing', async () => {
      const knex = await databases.init(postgres[0]);
      const database = mockServices.database({
        knex,
        migrations: { skip: false },
      });
      const journal = new DatabaseRepairJournal(await openDatabase(database));
      const {
        host,
        port,
        user,
        password,
        database: name,
      } = knex.client.config.connection;
      const login = [user, password].filter(Boolean).join(':');
      const connection = `postgresql://${login}@${host}:${port}/${name}`;

      const gateway = new FakeRepairGateway(inputs);
      let sleeper: ChildBackend | undefined;
      let wake = () => {};
      const woken = new Promise<void>(resolve => {
        wake = resolve;
      });
      /** The suspended backend's later calls, other than reads. */
      const late: ClusterCall[] = [];
      const before = async (call: ClusterCall, from: ChildBackend) => {
        if (from === sleeper && call.method !== 'getObject') late.push(call);
        const isRestart = call.parameters[1]?.command === 'restart-server';
        if (sleeper || !isRestart) return;
        // Its last call is still in flight when it is suspended.
        sleeper = from;
        from.sleep();
        await woken;
      };
      const backends = [1, 2].map(
        () => new ChildBackend({ connection, gateway, before }),
      );
      try {
        const urls = await Promise.all(backends.map(it => it.url));
        const plan = await (await fetch(`${urls[0]}/repair-plan`)).json();
        const body = JSON.stringify({
          request: { repair: 'quorum' },
          planId: plan.id,
          // The child processes use recorded app state but real clocks.
          expiresAt: new Date(Date.now() + 600_000).toISOString(),
          name: ref.name,
          acceptsLoss: true,
          reason: 'Two servers were lost.',
        });
        const headers = { 'Content-Type': 'application/json' };
        const answers = await Promise.all(
          Array.from({ length: 50 }, (_, index) =>
            fetch(`${urls[index % 2]}/repairs`, {
              method: 'POST',
              headers,
              body,
            }),
          ),
        );
        const statuses = answers.map(({ status }) => status).sort();
        expect(statuses).toEqual([202, ...Array(49).fill(409)]);

        await until(async () => {
          const [run] = await journal.list(ref);
          return run.state !== 'running';
        });
        const [run, ...others] = await journal.list(ref);
        expect(others).toEqual([]);
        expect(run).toMatchObject({ state: 'done' });
        expect(gateway.changes.filter(it => /^restart/.test(it))).toEqual([
          'restart-server consul-0',
        ]);

        const changes = [...gateway.changes];
        expect(sleeper).toBeDefined();
        wake();
        sleeper!.wake();
        await until(() =>
          sleeper!.warnings.some(it => /stopped working on repair/.test(it)),
        );
        expect(gateway.changes).toEqual(changes);
        expect(late).toEqual([]);
        expect(await journal.list(ref)).toEqual([run]);
      } finally {
        for (const backend of backends) backend.stop();
      }
    });
  },
);
