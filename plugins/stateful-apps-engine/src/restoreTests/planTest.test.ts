import { projectObject } from '../common';
import { ID, POSTGRES, TestedApp } from './__testUtils__/TestedApp';
import { judgeTestStart, whyGiveWay } from '.';

const resources = {
  requests: { cpu: '4', memory: '8Gi' },
  limits: { memory: '16Gi' },
};

describe('the pod', () => {
  const manifestOf = (options: object) =>
    new TestedApp({ container: { resources }, ...options }).plan().manifest;

  it('can be drained, preempts nothing, and reserves little', () => {
    const { metadata, spec } = manifestOf({
      ...POSTGRES,
      pod: { priorityClassName: 'critical' },
    });
    expect(metadata).toMatchObject({
      name: `db-restore-test-${ID}`,
      labels: { 'velero.io/exclude-from-backup': 'true' },
      ownerReferences: [{ kind: 'VolumeSnapshot', controller: true }],
    });
    expect(metadata.labels.app).not.toBe('db');
    expect(spec.priorityClassName).toBeUndefined();
    expect(spec.volumes.map(it => Object.keys(it))).toEqual([
      ['name', 'ephemeral'],
    ]);
    expect(spec.containers[0].resources).toEqual({
      requests: { cpu: '100m', memory: expect.stringMatching(/^\d{3}Mi$/) },
      limits: { memory: '16384Mi' },
    });
  });

  it("reserves the app's memory for an engine that loads all data", () => {
    const [container] = manifestOf({ image: 'redis' }).spec.containers;
    expect(container.resources.requests.memory).toBe('8192Mi');
  });

  it.each([
    ['valkey/valkey', 'redis'],
    ['mariadb', 'mysql'],
    ['mongo', 'mongodb'],
    ['example/db', 'files'],
  ])('of %s runs the engine %s', (image, engine) => {
    const claims = { data: '/data', db: '/data/db', sql: '/var/lib/mysql' };
    expect(new TestedApp({ image, claims }).plan().test.engine).toBe(engine);
  });

  it('of Patroni runs PostgreSQL, whatever its image', () => {
    const app = new TestedApp({ ...POSTGRES, image: 'example/db' });
    app.inputs.pods[0].patroni = { role: 'primary', state: 'running' };
    expect(app.plan().test.engine).toBe('postgresql');
  });
});

describe('an unattended test is skipped', () => {
  it.each([
    [
      'above the size limit',
      it => (it.restoreTests.maxBytes = 2 ** 29),
      'maxGiB',
    ],
    [
      "on the live volume's disk",
      it => (it.snapshots.classes[0].copyLocation = 'node'),
      'allow-restore-tests',
    ],
    [
      'if an unknown driver pins its volumes',
      it => delete it.snapshots.classes[0].copyLocation,
      'allow-restore-tests',
    ],
    [
      'without a schedule',
      it => delete it.snapshotSchedule,
      'snapshot schedule',
    ],
  ])('%s, and says so', (_, change, why) => {
    const app = new TestedApp();
    change(app.inputs);
    expect(app.status.skipped).toContain(why);
    expect(app.due).toBeUndefined();
    expect(app.plan().manifest).toBeDefined();
  });

  it('unless the class allows it', () => {
    const app = new TestedApp();
    app.inputs.snapshots.classes[0] = projectObject('volumesnapshotclasses', {
      metadata: {
        name: 'snap',
        uid: 'snap',
        annotations: {
          'stateful-apps.io/copy-location': 'node',
          'stateful-apps.io/allow-restore-tests': 'True',
        },
      },
      driver: 'csi.example.com',
    });
    expect(app.due).toBeDefined();
  });
});

describe('a test is refused', () => {
  it.each([
    ['Did you mean', {}, { snapshot: 'set1' }],
    [
      'lacks PVC wal-db-0',
      { claims: { data: '/data', wal: '/wal' }, image: 'example/db' },
      { snapshot: 'data-db-0-set-1' },
    ],
    [
      'PodDisruptionBudget all',
      {
        others: [
          {
            kind: 'PodDisruptionBudget',
            metadata: { name: 'all' },
            spec: { selector: {} },
          },
        ],
      },
      {},
    ],
  ])('with "%s"', (why, options, request) => {
    expect(new TestedApp({ ...POSTGRES, ...options }).plan(request)).toContain(
      why,
    );
  });

  it("for another app's snapshot", () => {
    const app = new TestedApp();
    app.inputs.snapshots.items[0].appUid = 'earlier';
    expect(app.plan({ snapshot: 'set-1' })).toContain('earlier StatefulSet');
  });

  it.each([
    ['persistentvolumeclaims', 1, 3],
    ['requests.cpu', 4, 8.1],
  ])('if it leaves no %s for a replica', (resource, used, hard) => {
    const plan = new TestedApp({
      ...POSTGRES,
      container: { resources },
    }).plan();
    const whyAt = (limit: number) =>
      plan.whyOverQuota([{ name: 'team', resource, used, hard: limit }]);
    expect(whyAt(hard)).toBeUndefined();
    expect(whyAt(hard - 0.05)).toContain('ResourceQuota team');
  });
});

it.each([
  ['snapshot', it => (it.snapshots.items[0].deletionTimestamp = it.now)],
  ['StatefulSet', it => (it.statefulSet.uid = 'other')],
  [
    'waits for a node',
    it => it.pods[0].conditions.push({ type: 'PodScheduled', status: 'False' }),
  ],
])('gives way: %s', (why, change) => {
  const { inputs, due } = new TestedApp();
  expect(whyGiveWay(inputs, due!)).toBeUndefined();
  change(inputs);
  expect(whyGiveWay(inputs, due!)).toContain(why);
});

it.each([
  ['rpc error: code = NotFound desc = no such snapshot', 2, undefined],
  ['rpc error: code = NotFound desc = no such snapshot', 4, 'SnapshotRefused'],
  ['code = ResourceExhausted desc = no room for snapshot', 4, 'NotStarted'],
  ['with StorageClass "snapshots": no zone', 4, 'NotStarted'],
  ['rpc error: code = Aborted desc = clone in progress', 60, undefined],
])('judges "%s" after %d minutes as %s', (message, minutes, code) => {
  const now = minutes * 60_000;
  const claim = { name: 'c', uid: 'c', phase: 'Pending', hasDataSource: true };
  const event = {
    involved: { kind: 'PersistentVolumeClaim', name: 'c', uid: 'c' },
    type: 'Warning',
    reason: 'ProvisioningFailed',
    lastTimestamp: new Date(now).toISOString(),
    message,
  };
  const start = { claims: [claim], events: [event], since: 0, now };
  expect(judgeTestStart(start)?.code).toBe(code);
});
