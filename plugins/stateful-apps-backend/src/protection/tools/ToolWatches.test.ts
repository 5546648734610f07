import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { toolAlert } from '@stateful-apps/engine/notifications';
import { createHash } from 'node:crypto';
import { CLAIMS } from '../snapshots/__testUtils__/SimulatedApp';
import { HOUR, ToolRig } from './__testUtils__/ToolRig';
import { dueAfter } from './dueAfter';

const NOT_ASKED = { defaultVolumesToFsBackup: false };
const UNKNOWN = 'unknown unknown unknown unknown';
const OPTED_IN = { included: ['www'], excluded: [] };

let rig: ToolRig;
beforeEach(() => {
  rig = new ToolRig();
  rig.schedule();
});
afterEach(() => rig.stop());

const objects = () => rig.app.objects;
const setSource = (source: string) =>
  objects().persistentVolumes.forEach(it => Object.assign(it, { source }));
const optIn = () =>
  objects().pods.forEach(it => Object.assign(it, { veleroOptIn: OPTED_IN }));

function copied(spec = {}, status = {}, options = {}): void {
  rig.backup('b1', 2, spec, status);
  rig.copy('b1', options);
}

function refuse(resource: string, reason: 'forbidden' | 'not-found'): void {
  const list = rig.gateway.list.bind(rig.gateway);
  rig.gateway.list = async (cluster, name) => {
    if (name === resource) throw new GatewayError(reason, 'No');
    return list(cluster, name);
  };
}

/** The state, a part of the reason, and what leads to them. */
type Case = [string, string, () => void];

it.each<Case>([
  ['protected', 'Velero backup b1 copied all PVCs to default.', copied],
  ['protected', 'b1', () => copied({}, { phase: 'PartiallyFailed' })],
  ['protected', 'b1', () => copied({}, {}, { resource: 'datauploads' })],
  ['unknown', 'has not finished a backup of www-web-0 yet', () => {}],
  ['unknown', 'yet', () => copied({}, { phase: 'Finalizing' })],
  ['unknown', 'yet', () => copied({}, { phase: 'Deleting' })],
  ['unknown', 'has expired', () => copied({}, { expiration: rig.ago(1) })],
  ['unknown', 'is empty', () => copied({}, {}, { status: { progress: {} } })],
  ['unknown', 'empty', () => copied({}, {}, { status: { snapshotID: '' } })],
  ['failing', 'failed in its last', () => copied({}, { phase: 'Failed' })],
  [
    'failing',
    'could not copy www-web-0: disk full.',
    () => copied({}, {}, { status: { phase: 'Failed', message: 'disk full' } }),
  ],
  [
    'failing',
    'skipped www-web-1. File-system backup requires a running pod',
    () => copied({}, {}, { claims: [CLAIMS[0]] }),
  ],
  [
    'failing',
    'Include pods',
    () => rig.backup('b1', 2, { includedResources: ['pvc'] }),
  ],
  [
    'failing',
    'cannot read hostPath',
    () => {
      setSource('hostPath');
      rig.backup('b1', 2, {}, { csiVolumeSnapshotsAttempted: 9 });
    },
  ],
  [
    'failing',
    'is overdue',
    () => {
      copied();
      rig.now += 26 * HOUR;
    },
  ],
  ['failing', 'invalid', () => rig.schedule({}, { phase: 'FailedValidation' })],
  [
    'failing',
    'location default is unavailable',
    () => {
      copied();
      rig.put('backupstoragelocations', 'default', {
        status: { phase: 'Unavailable' },
      });
    },
  ],
  ['failing', 'gone does not exist', () => copied({ storageLocation: 'gone' })],
  [
    'unprotected',
    'backup.velero.io/backup-volumes: www',
    () => rig.backup('b1', 2, NOT_ASKED),
  ],
  [
    'unprotected',
    'has no data',
    () => {
      rig.backup('b1', 30, NOT_ASKED);
      rig.backup('b2', 2, NOT_ASKED, { phase: 'Failed' });
    },
  ],
  ['unprotected', 'policy', () => rig.backup('b1', 2, { resourcePolicy: {} })],
  ['unprotected', 'nightly is paused', () => rig.schedule({ paused: true })],
  [
    'failing',
    'skipped',
    () => {
      optIn();
      rig.backup('b1', 2, NOT_ASKED);
    },
  ],
  [
    'unknown',
    'yet',
    () => {
      optIn();
      for (const it of objects().controllerRevisions)
        it.creationTimestamp = rig.ago(1);
      rig.backup('b1', 2, NOT_ASKED);
    },
  ],
  [
    'unprotected',
    'b1 excludes the namespace course',
    () => rig.backup('b1', 2, { includedNamespaces: ['other'] }),
  ],
  ...[
    { volumeSnapshotsAttempted: 1 },
    { backupItemOperationsAttempted: 1 },
  ].map((status): Case => [
    'unknown',
    'Run "velero backup describe b1 --details".',
    () => {
      setSource('csi');
      rig.backup('b1', 2, {}, status);
    },
  ]),
  [
    'unknown',
    'cannot list podvolumebackups.velero.io',
    () => {
      refuse('podvolumebackups', 'forbidden');
      copied();
    },
  ],
  [
    'protected',
    'b1',
    () => {
      refuse('datauploads', 'not-found');
      copied();
    },
  ],
  [
    'protected',
    'CronJob dump succeeded, and is stated',
    () => rig.cronJob({ lastSuccessfulTime: rig.ago(2) }),
  ],
  [
    'protected',
    'CronJob dump',
    () =>
      rig.cronJob({
        lastSuccessfulTime: rig.ago(25),
        lastScheduleTime: rig.ago(1),
        active: [{}],
      }),
  ],
  [
    'failing',
    'dump failed',
    () =>
      rig.cronJob({
        lastSuccessfulTime: rig.ago(25),
        lastScheduleTime: rig.ago(1),
      }),
  ],
  [
    'failing',
    'dump failed',
    () => rig.cronJob({ lastScheduleTime: rig.ago(1) }),
  ],
  [
    'failing',
    'overdue',
    () => rig.cronJob({ lastSuccessfulTime: rig.ago(29) }),
  ],
  ['failing', 'is suspended', () => rig.cronJob({}, { suspend: true })],
  [
    'unknown',
    'stateful-apps.io/copy-location',
    () => rig.cronJob({ lastSuccessfulTime: rig.ago(2) }, {}, 'somewhere'),
  ],
])('%#: is %s: %s', async (state, reason, arrange) => {
  arrange();
  expect(await rig.protection()).toMatchObject({
    state,
    reason: expect.stringContaining(reason),
  });
});

it.each([
  [{ includedNamespaces: ['c*'] }, true],
  [{ includedNamespaces: ['{shop,course}'] }, true],
  [{ includedNamespaces: ['*'], excludedNamespaces: ['cour?e'] }, false],
  [{ includedNamespaces: ['cours'] }, false],
  [{ orLabelSelectors: [{ matchLabels: { app: 'other' } }] }, false],
  [{ includedResources: ['secrets'] }, false],
])('a Schedule of %j applies: %s', async (template, applies) => {
  rig.schedule({ template });
  expect('tools' in (await rig.protection())).toBe(applies);
});

it.each(['forbidden', 'not-found'] as const)(
  'changes nothing if Schedules are %s',
  async reason => {
    refuse('schedules', reason);
    const list = jest.spyOn(rig.gateway, 'list');
    copied();
    expect(await rig.protection()).toEqual(
      await rig.protection({ velero: undefined, toolCopies: undefined }),
    );
    expect(
      list.mock.calls.map(it => it[1]).filter(it => /backup|sched/.test(it)),
    ).toEqual(['schedules']);
    expect(rig.logger.warn).not.toHaveBeenCalled();
  },
);

it('joins by a shortened name, and forgets a deleted record', async () => {
  const name = 'n'.repeat(70);
  const hash = createHash('sha256').update(name).digest('hex').slice(0, 6);
  rig.backup(name, 2);
  rig.copy('b1', {
    labels: { 'velero.io/backup-name': name.slice(0, 57) + hash },
  });
  expect((await rig.protection()).state).toBe('protected');
  rig.gateway.remove('podvolumebackups', 'b1-www-web-1');
  expect((await rig.protection()).state).toBe('failing');
});

it.each(
  [
    ['https://s3.example.com', 'yes yes yes yes'],
    ['http://minio:9000', UNKNOWN],
    ['http://store.storage:9000', UNKNOWN],
    ['http://10.0.0.7:9000', UNKNOWN],
    ['http://s3.storage.svc.cluster.local', UNKNOWN],
    ['http://s3.storage.svc', 'yes yes yes no', 'Storage'],
    ['http://s3.course.svc:9000', 'yes yes no no', 'storage'],
    [undefined, UNKNOWN, undefined, 'replicated.com/hostpath'],
  ].map(it => [it]),
)(
  'a bucket survives: %j',
  async ([s3Url, answers, stated, provider = 'aws']) => {
    copied();
    rig.put('backupstoragelocations', 'default', {
      metadata: { annotations: { 'stateful-apps.io/copy-location': stated } },
      spec: { provider, config: { s3Url } },
    });
    const { survives } = await rig.protection();
    expect(Object.values(survives!).join(' ')).toBe(answers);
  },
);

it("doubts a database's files, but not the dump beside them", async () => {
  const image = { name: 'PostgreSQL', replication: 'primary' };
  Object.assign(objects().statefulSet, {
    workload: { image, dataVolumes: ['www'] },
  });
  copied();
  expect(await rig.protection()).toMatchObject({
    state: 'unknown',
    reason: expect.stringContaining("PostgreSQL's files while it runs"),
  });
  rig.cronJob({ lastSuccessfulTime: rig.ago(5) });
  const { state, volumes } = await rig.protection();
  expect([state, volumes![0].pvc]).toMatchObject([
    'protected',
    { source: 'CronJob dump', basis: 'stated' },
  ]);
});

it('alerts about a failing tool beside a working one, and about its recovery', async () => {
  const alert = async (told?: string) =>
    toolAlert({ view: await rig.view(), now: '', delayMs: 0 }, told);
  rig.cronJob({ lastSuccessfulTime: rig.ago(1) });
  rig.backup('b1', 2, { includedNamespaces: ['course', 'secret-team'] });
  expect((await rig.protection()).state).toBe('protected');
  expect(JSON.stringify(await rig.view())).not.toContain('secret-team');
  expect(await alert()).toMatchObject({ told: 'failing', delayMs: HOUR / 4 });
  rig.copy('b1');
  expect(await alert()).toBeUndefined();
  expect((await alert('failing'))?.notice?.title).toMatch(/no longer fails/);
});

it('counts the Backup that it offers after a loss as the newest copy', async () => {
  copied();
  await rig.view();
  for (const name of CLAIMS) rig.app.replaceClaim(name);
  rig.now += HOUR;
  const { protection } = await rig.view();
  expect(protection!.newestAt).toBe(protection!.restores![0].takenAt);
});

it('names the newest Backup of the lost data, and none of its successor', async () => {
  await rig.view();
  rig.backup('b0', 26);
  rig.copy('b0');
  copied();
  rig.app.replaceClaim(CLAIMS[0]);
  rig.now += HOUR;
  rig.backup('b2', 0);
  rig.copy('b2');
  const { verdict, protection } = await rig.view();
  expect(verdict.sentence).toContain('backup b1 has the data of www-web-0');
  expect(protection!.state).not.toBe('protected');
  expect(protection!.restores).toMatchObject([
    { source: 'Velero backup b1', claims: [CLAIMS[0]] },
  ]);
  expect(protection!.restores![0].steps[0].command).toContain('backup b1');
});

it.each([
  ['0 3 * * *', undefined, '2027-01-06T03:00'],
  ['0 3 ? * *', 'Asia/Tokyo', '2027-01-05T18:00'],
  ['CRON_TZ=Asia/Tokyo 0 3 * * *', undefined, '2027-01-05T18:00'],
  ['@every 1h30m0s', undefined, '2027-01-05T11:30'],
  ['@midnight', undefined, '2027-01-06T00:00'],
  ['5/30 * * * MON-FRI', undefined, '2027-01-05T10:05'],
  ['30 2 28,29 3 *', 'Europe/Berlin', '2027-03-29T00:30'],
  ['0 3 30 2 *', undefined, undefined],
  ['@every day', undefined, undefined],
])('%s in %s is due at %s', (text, zone, due) => {
  expect(dueAfter(text, '2027-01-05T10:00:00Z', zone)?.slice(0, 16)).toBe(due);
});
