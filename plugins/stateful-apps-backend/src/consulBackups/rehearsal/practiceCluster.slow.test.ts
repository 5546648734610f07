import { mockServices } from '@backstage/backend-test-utils';
import { buffer } from 'node:stream/consumers';
import { setTimeout } from 'node:timers/promises';
import { createWorld, startPracticeCluster } from 'practice-cluster';
import { openFileDatabase } from '../../__testUtils__/openFileDatabase';
import { streamOf } from '../../__testUtils__/snapshots';
import { startGateway } from '../../gateway/__testUtils__/startGateway';
import { openDatabase } from '../../lib/database/openDatabase';
import { Rehearsals } from './Rehearsals';

jest.setTimeout(100_000);

it('rehearses a snapshot through the gateway on the practice cluster', async () => {
  const world = createWorld({
    seed: 1,
    storage: true,
    now: Date.UTC(2026, 0),
    settled: true,
  });
  const cluster = await startPracticeCluster({ world, manualClock: true });
  const { store, clock } = world;
  const stack = await startGateway({
    clusters: [{ name: 'practice', url: cluster.url, authProvider: 'test' }],
    config: {
      permission: { enabled: true },
      statefulApps: {
        repair: {
          enabled: true,
          clusters: [
            {
              name: 'practice',
              namespaces: ['course'],
              serviceAccountToken: cluster.tokens.repair,
            },
          ],
        },
      },
    },
  });
  const { knex, close } = await openFileDatabase();
  await openDatabase(
    mockServices.database({ knex, migrations: { skip: false } }),
  );
  async function during<T>(work: Promise<T>): Promise<T> {
    const pending = Symbol('pending');
    for (;;) {
      clock.advance(20);
      const result = await Promise.race([work, setTimeout(2, pending)]);
      if (result !== pending) return result as T;
    }
  }

  try {
    const api = `${cluster.url}/api/v1/namespaces/course/pods/consul-0:8500/proxy/v1`;
    const as = token => ({ headers: { Authorization: `Bearer ${token}` } });
    const put = { method: 'PUT', body: Buffer.of(0xff, 0) };
    await during(fetch(`${api}/kv/a`, { ...put, ...as(cluster.tokens.admin) }));
    const saved = await during(
      fetch(`${api}/snapshot`, as(cluster.tokens.backup)),
    );
    const snapshot = await buffer(saved.body as any);

    const ref = { cluster: 'practice', namespace: 'course', name: 'consul' };
    const rehearsals = new Rehearsals({
      knex,
      clock: {
        now: () => clock.now(),
        elapsed: () => clock.now(),
        after: (ms, task) => clock.after(ms, task),
      },
      logger: mockServices.logger.mock(),
      repository: { read: () => streamOf(snapshot), find: jest.fn() },
      tests: { reserve: async () => true, record: async () => {} },
      gateway: stack.repairGateway,
      repairSettings: { clusters: new Map([['practice', ['course']]]) },
      inputs: () => undefined,
    });
    await rehearsals.start(ref, { id: 'b', consul: {} } as any);
    while ((await rehearsals.inUse()).length > 0) await during(setTimeout(5));
    await rehearsals.stop();

    const result = (await rehearsals.latest(ref)).get('b');
    expect(result?.error).toBeUndefined();
    expect(result).toMatchObject({ state: 'passed', counts: { keys: 1 } });
    clock.advance(10_000);
    const pods = store.list('pods', 'course').map(it => it.metadata.name);
    expect(pods.filter(name => name.includes('rehearsal'))).toEqual([]);
  } finally {
    await stack.stop();
    await cluster.close();
    await close();
  }
});
