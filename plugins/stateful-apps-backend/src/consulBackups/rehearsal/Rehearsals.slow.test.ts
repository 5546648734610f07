import { mockServices, TestDatabases } from '@backstage/backend-test-utils';
import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { buffer } from 'node:stream/consumers';
import { setImmediate } from 'node:timers/promises';
import { ManualClock } from '../../__testUtils__/ManualClock';
import {
  buildSnapshot,
  keyRecord,
  streamOf,
} from '../../__testUtils__/snapshots';
import { openDatabase } from '../../lib/database/openDatabase';
import { RestoreTests } from '../../protection/restoreTests/RestoreTests';
import { TestTable } from '../../protection/restoreTests/TestTable';
import { Rehearsals } from './Rehearsals';

jest.setTimeout(60_000);

const databases = TestDatabases.create({ disableDocker: true });
const REF = { cluster: 'prod', namespace: 'db', name: 'consul' };
const BACKUP: any = { id: 'b1', setUid: 'set', consul: { datacenter: 'eu' } };
const AUTH_METHOD: any = [27, { Name: 'kubernetes' }];
const RECORDS = [keyRecord('a', '1'), AUTH_METHOD];
/** Kubernetes sorts the statuses by name, so an injected sidecar can come first. */
const SIDECAR = { name: 'access-log', state: { waiting: {} } };
const RUNNING = {
  containerStatuses: [SIDECAR, { name: 'consul', state: { running: {} } }],
};
const TEMPLATE = {
  metadata: { labels: { app: 'consul' } },
  spec: {
    serviceAccountName: 'consul',
    securityContext: { runAsNonRoot: true },
    volumes: [{ name: 'tls', secret: { secretName: 'tls' } }],
    containers: [
      {
        name: 'consul',
        image: 'consul:1',
        securityContext: { allowPrivilegeEscalation: false },
      },
    ],
  },
};

/** One namespace with a Consul that returns what it was given. */
class Cluster {
  pods = new Map<string, any>();
  created: any[] = [];
  status: object = RUNNING;
  restored?: Buffer;
  inputs?: any;

  async getObject({ resource, name }) {
    if (resource === 'statefulsets')
      return {
        metadata: { name, namespace: 'db', uid: 'set' },
        spec: {
          selector: { matchLabels: { app: 'consul' } },
          template: TEMPLATE,
        },
      };
    const pod = this.pods.get(name);
    return pod && { ...pod, status: this.status };
  }
  async createObject({ name }, pod) {
    this.created.push(pod);
    this.restored = undefined;
    this.pods.set(name, { metadata: { ...pod.metadata, uid: name } });
  }
  async deleteObject({ name }) {
    this.pods.delete(name);
  }
  async load(_target, _content, bytes, _options) {
    this.restored = await buffer(bytes);
  }
  async *save() {
    yield this.restored ?? (await buildSnapshot([]));
  }
}

describe.each(databases.eachSupportedId())('Rehearsals, %p', databaseId => {
  async function setUp() {
    const knex = await databases.init(databaseId);
    await openDatabase(
      mockServices.database({ knex, migrations: { skip: false } }),
    );
    const clock = new ManualClock();
    const cluster = new Cluster();
    const snapshot = await buildSnapshot(RECORDS);
    const repository = {
      read: () => streamOf(snapshot),
      find: async id => (id === 'pruned' ? undefined : BACKUP),
      isDamaged: async () => false,
    };
    const tests = new RestoreTests({
      testTable: new TestTable({ knex, clock }),
    });
    const replica = (ownClock = clock) =>
      new Rehearsals({
        knex,
        clock: ownClock,
        logger: mockServices.logger.mock(),
        repository,
        tests,
        gateway: cluster as any,
        repairSettings: {
          clusters: new Map(['prod', 'silent'].map(it => [it, ['db']])),
        },
        inputs: () => cluster.inputs,
      });
    const rehearsals = replica();
    /** Moves the clock only while the pod exists, so that slow I/O cannot cause a timeout. */
    const run = async (backup = BACKUP, stepMs = 0) => {
      await clock.advance(1);
      await rehearsals.start(REF, backup, 'user:default/ada');
      while ((await rehearsals.inUse()).length > 0) {
        if (stepMs > 0 && cluster.pods.size > 0) await clock.advance(stepMs);
        else await setImmediate();
      }
      return (await rehearsals.latest(REF)).get(backup.id)!;
    };
    /** Resolves once a restore has started that only an abort ends. */
    const hang = () =>
      new Promise<void>(started => {
        cluster.load = (_target, _content, _bytes, { signal }) =>
          new Promise((_, reject) => {
            signal.addEventListener('abort', () => reject(new Error('abort')));
            started();
          });
      });
    return {
      knex,
      clock,
      cluster,
      repository,
      replica,
      rehearsals,
      run,
      hang,
      tests,
    };
  }

  it('restores into an isolated pod, records the time and deletes the pod', async () => {
    const { cluster, clock, run } = await setUp();
    const load = cluster.load.bind(cluster);
    cluster.load = async (...args) => {
      await clock.advance(1234);
      return load(...args);
    };
    expect(await run()).toMatchObject({
      state: 'passed',
      startedBy: 'user:default/ada',
      restoreMs: 1234,
      counts: { keys: 1, authMethods: 1 },
    });
    expect(cluster.pods.size).toBe(0);

    const [{ metadata, spec }] = cluster.created;
    expect(metadata.labels).toEqual({
      app: 'consul-auxiliary',
      'stateful-apps.io/rescue': expect.any(String),
    });
    expect(spec).toMatchObject({
      activeDeadlineSeconds: 1800,
      automountServiceAccountToken: false,
      securityContext: TEMPLATE.spec.securityContext,
      containers: TEMPLATE.spec.containers,
    });
    expect(spec.volumes.filter(it => !it.emptyDir)).toEqual([]);
    expect(spec.containers[0].command.at(-1)).toBe('eu');
  });

  it('copies the pull secrets that a server has from its ServiceAccount', async () => {
    const { cluster, run } = await setUp();
    const imagePullSecrets = [{ name: 'registry' }];
    cluster.pods.set('consul-0', { spec: { imagePullSecrets } });
    await run();
    const [{ metadata, spec }] = cluster.created;
    expect(spec.imagePullSecrets).toEqual(imagePullSecrets);
    expect(spec.serviceAccountName).toBeUndefined();
    expect(metadata.annotations).toHaveProperty(
      ['consul.hashicorp.com/connect-inject'],
      'false',
    );
  });

  it.each([
    ['Keys that are missing: 1.', [AUTH_METHOD]],
    ['Keys that differ', [keyRecord('a', '2'), AUTH_METHOD]],
    ['Records of type authMethods: 0 of 1', [keyRecord('a', '1')]],
  ])('fails with: %s', async (error, records) => {
    const { cluster, run } = await setUp();
    cluster.load = async () => {
      cluster.restored = await buildSnapshot(records);
    };
    expect(await run()).toMatchObject({
      state: 'failed',
      code: 'Damaged',
      error: expect.stringContaining(error),
    });
  });

  it("shows Consul's reason for a refusal", async () => {
    const { cluster, run } = await setUp();
    cluster.load = async () => {
      throw new GatewayError('invalid', 'unsupported snapshot version 9');
    };
    const { error, code } = await run(BACKUP, 500);
    expect(code).toBe('NotOpened');
    expect(error).toContain('unsupported snapshot version 9');
    expect(cluster.pods.size).toBe(0);
  });

  it('shows only the panic from the log of a crashed Consul', async () => {
    const { cluster, run } = await setUp();
    cluster.load = async () => {
      const message = 'private line\npanic: Unrecognized msg type 60\nstack';
      const state = { terminated: { exitCode: 2, message } };
      cluster.status = {
        containerStatuses: [SIDECAR, { name: 'consul', state }],
      };
      throw new GatewayError('unreachable', 'EOF');
    };
    expect((await run()).error).toContain(
      'Consul exited with code 2 (panic: Unrecognized msg type 60).',
    );
  });

  it('says why the pod does not start, and deletes it', async () => {
    const { cluster, run, rehearsals, tests } = await setUp();
    const message = '0/3 nodes are available';
    cluster.status = { conditions: [{ type: 'PodScheduled', message }] };
    expect((await run(BACKUP, 5000)).error).toContain(message);
    expect(cluster.pods.size).toBe(0);
    await rehearsals.stop();
    expect(await tests.list({ limit: 9 })).toMatchObject([
      { test: { state: 'not-tested', code: 'NotStarted', engine: 'consul' } },
    ]);
  });

  it('says that the pod waits for a node, until the autoscaler gives up', async () => {
    const { cluster, clock, rehearsals } = await setUp();
    const conditions = [{ type: 'PodScheduled', status: 'False' }];
    cluster.status = { phase: 'Pending', conditions };
    const latest = async () => (await rehearsals.latest(REF)).get(BACKUP.id)!;
    await rehearsals.start(REF, BACKUP);
    while (!(await latest()).note) await setImmediate();
    expect((await latest()).note).toMatch(/waits up to 10 minutes for a node/);

    const [uid] = cluster.pods.keys();
    const events = ['TriggeredScaleUp', 'NotTriggerScaleUp'].map(reason => ({
      reason,
      message: reason,
      involved: { uid },
      lastTimestamp: new Date(clock.now()).toISOString(),
    }));
    cluster.inputs = { events };
    while ((await latest()).state === 'running') await clock.advance(5000);
    expect((await latest()).error).toContain('NotTriggerScaleUp');
    expect((await latest()).note).toBeUndefined();
  });

  it('creates no pod for a backup that cannot be read', async () => {
    const { cluster, repository, run } = await setUp();
    repository.read = () => streamOf(Buffer.from('text'));
    expect((await run()).error).toContain('not a gzip file');
    expect(cluster.created).toEqual([]);
  });

  it('ends at the deadline', async () => {
    const { cluster, clock, run, hang } = await setUp();
    const started = hang();
    const result = run();
    await started;
    while (cluster.pods.size > 0) await clock.advance(10_000);
    expect((await result).error).toContain('within 30 minutes');
  });

  it('runs one per app across replicas, and cleans up at shutdown', async () => {
    const { cluster, rehearsals, replica, hang } = await setUp();
    const started = hang();
    await rehearsals.start(REF, BACKUP);
    await started;
    await expect(replica().start(REF, BACKUP)).rejects.toMatchObject({
      name: 'ConflictError',
    });
    await replica().sweep();
    expect(await replica().inUse()).toEqual(['b1']);
    expect(cluster.pods.size).toBe(1);

    await rehearsals.stop();
    expect(cluster.pods.size).toBe(0);
    expect((await rehearsals.latest(REF)).get('b1')!.state).toBe('failed');
  });

  it('cleans up after a killed backend', async () => {
    const { cluster, clock, rehearsals, replica, hang, tests } = await setUp();
    const started = hang();
    // Its clock never moves, so it sends no heartbeat.
    await replica(new ManualClock()).start(REF, BACKUP);
    await started;
    await clock.advance(61_000);
    await rehearsals.sweep();
    expect(cluster.pods.size).toBe(0);
    expect((await rehearsals.latest(REF)).get('b1')).toMatchObject({
      state: 'failed',
      error: expect.stringContaining('The backend stopped'),
    });
    expect(await tests.list({ limit: 9 })).toMatchObject([
      { test: { state: 'not-tested' } },
    ]);
  });

  it('starts each unattended rehearsal once, and two per cluster', async () => {
    const { replica, cluster } = await setUp();
    cluster.status = { phase: 'Pending' };
    const [first, second] = [replica(), replica()];
    const start = (backend, name) =>
      backend.startUnattended(
        { ...REF, name },
        { ...BACKUP, setUid: name },
        { inputs: {} },
      );
    expect(await start(first, 'a')).toBeDefined();
    expect(await start(second, 'a')).toBeUndefined();
    expect(await start(second, 'b')).toBeDefined();
    expect(await start(first, 'c')).toBeUndefined();
    await Promise.all([first.stop(), second.stop()]);
    expect(await start(replica(), 'a')).toBeUndefined();
    const third = replica();
    expect(await start(third, 'c')).toBeDefined();
    await third.stop();
  });

  it('records the rehearsals of 0.11.0 as restore tests', async () => {
    const { knex, clock, rehearsals, tests } = await setUp();
    const at = new Date(clock.now()).toISOString();
    const errors = [
      undefined,
      'The restored data differs from the backup. Keys that are missing: 1.',
      'Backup b1 is damaged: the file was cut short.',
      'The scratch pod cannot be created: exceeded quota',
    ];
    for (const [index, error] of errors.entries()) {
      const [id, state] = [`old-${index}`, error ? 'failed' : 'passed'];
      const times = { startedAt: at, finishedAt: at };
      await knex('backup_rehearsals').insert({
        ...{ ...REF, id, backup_id: 'b1', heartbeat_at: at },
        rehearsal: JSON.stringify({
          id,
          backupId: 'b1',
          state,
          error,
          ...times,
        }),
      });
    }
    await rehearsals.sweep();
    const listed = (await tests.list({ limit: 9 })).reverse();
    expect(listed.map(it => [it.appUid, it.test.state])).toEqual(
      ['passed', 'failed', 'failed', 'not-tested'].map(it => ['set', it]),
    );
  });

  it('retries a failed deletion, and spares a foreign pod of the same name', async () => {
    const { cluster, rehearsals, run } = await setUp();
    const deletion = jest.spyOn(cluster, 'deleteObject');
    deletion.mockRejectedValue(new GatewayError('unreachable', 'down'));
    await run();
    await run();
    const [foreign] = cluster.pods.keys();
    cluster.pods.get(foreign).metadata.labels = {};
    deletion.mockRestore();
    await rehearsals.sweep();
    expect([...cluster.pods.keys()]).toEqual([foreign]);
  });

  it('deletes pods while another cluster hangs', async () => {
    const { cluster, clock, rehearsals, replica, hang } = await setUp();
    const killed = replica(new ManualClock());
    const silent = [...'abcd'].map(name => ({
      ...REF,
      cluster: 'silent',
      name,
    }));
    for (const ref of [...silent, REF]) {
      await Promise.all([hang(), killed.start(ref, BACKUP)]);
    }
    await clock.advance(61_000);
    const asked: string[] = [];
    cluster.deleteObject = async target => {
      asked.push(target.cluster);
      if (target.cluster === 'silent') await new Promise(() => {});
      cluster.pods.delete(target.name);
    };
    void rehearsals.sweep();
    while (asked.length < 2) await setImmediate();
    await rehearsals.sweep();
    expect(asked.sort()).toEqual(['prod', 'silent']);
  });

  it('keeps only the latest rehearsal of each existing backup', async () => {
    const { knex, rehearsals, run } = await setUp();
    await run({ ...BACKUP, id: 'pruned' });
    await run();
    const { id } = await run();
    await rehearsals.stop();
    expect(await knex('backup_rehearsals').pluck('id')).toEqual([id]);
  });

  it('refuses a namespace without the repair credential', async () => {
    const { rehearsals } = await setUp();
    await expect(
      rehearsals.start({ ...REF, namespace: 'other' }, BACKUP),
    ).rejects.toThrow('statefulApps.repair.clusters');
  });
});
