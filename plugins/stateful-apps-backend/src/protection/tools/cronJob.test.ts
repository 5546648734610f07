import { summarizeApp } from '@stateful-apps/backstage-plugin-common/internal';
import { CLAIMS } from '../snapshots/__testUtils__/SimulatedApp';
import { HOUR, mounting, ToolRig } from './__testUtils__/ToolRig';

const pvc = (claimName: string, more = {}) => ({
  persistentVolumeClaim: { claimName, ...more },
});
const DUMPS = mounting([pvc('dumps')]);

let rig: ToolRig;
beforeEach(() => {
  rig = new ToolRig();
  for (const it of rig.app.objects.persistentVolumes)
    it.pinnedToNodes = ['node-1'];
});
afterEach(() => rig.stop());

async function answers(): Promise<string> {
  const { state, survives = {} } = await rig.protection();
  return [state, ...Object.values(survives)].join(' ');
}

const dump = (spec = {}, location?: string, annotations?: object) =>
  rig.cronJob({ lastSuccessfulTime: rig.ago(0) }, spec, location, annotations);

describe('a dump on a PVC', () => {
  it.each([
    ['node-1', 'remote', 'unknown'],
    ['node-1', 'node', 'local yes no no no'],
    ['node-1', 'storage', 'local yes no no no'],
    ['node-2', 'storage', 'protected yes yes no no'],
    [undefined, 'storage', 'protected yes yes no no'],
  ])('of %s, stated as %s, is %s', async (node, location, expected) => {
    rig.claim('dumps', node);
    dump(DUMPS, location);
    expect(await answers()).toBe(expected);
  });

  it.each(['remote', 'storage'])(
    'that is stated as %s fails once the PVC is gone, until a run fills its successor',
    async location => {
      rig.claim('dumps');
      dump(DUMPS, location);
      const before = await answers();
      rig.gateway.remove('persistentvolumeclaims', 'dumps');
      expect(await answers()).toBe('failing');
      rig.now += HOUR;
      rig.claim('dumps', undefined, 'second');
      expect(await answers()).toBe('failing');
      dump(DUMPS, location);
      expect(await answers()).toBe(before);
    },
  );

  it.each(
    [
      ['a read-only mount', mounting([pvc('dumps')], { readOnly: true })],
      ['a read-only PVC', mounting([pvc('dumps', { readOnly: true })])],
      ['ephemeral volumes', mounting([{ emptyDir: {} }, { ephemeral: {} }])],
      ["the app's PVC", mounting([pvc(CLAIMS[0])])],
      ['stated scratch space', DUMPS, 'v0'],
      ['a PVC that is stated by its name', DUMPS, ' Dumps '],
    ].map(it => [it[0], it]),
  )('is not %s', async (_, [, spec, caches]) => {
    dump(spec, 'remote', { 'stateful-apps.io/cache-volumes': caches });
    expect(await answers()).toBe('protected yes yes yes yes');
  });

  it('is like one on a hostPath', async () => {
    const spec = mounting([{ hostPath: { path: '/dumps' } }]);
    dump(spec);
    expect(await answers()).toBe('unknown');
    dump(spec, 'storage');
    expect(await answers()).toBe('local yes no yes no');
  });
});

it('shows protection by an exit code as stated, unless a checked copy protects too', async () => {
  dump();
  expect(summarizeApp(await rig.view()).protection).toMatchObject({
    state: 'protected',
    isStated: true,
    schedule: { tool: 'CronJob dump', intervalSeconds: 86_400 },
  });
  rig.schedule();
  rig.backup('b1', 2);
  rig.copy('b1');
  expect((await rig.protection()).isStated).toBeUndefined();
});

it('takes a success in the future for no evidence', async () => {
  rig.cronJob({ lastSuccessfulTime: '2030-01-01T03:00:00Z' });
  const { state, newestAt } = await rig.protection();
  expect([state, newestAt]).toEqual(['unknown', undefined]);
});

it.each([
  [' dump ', 'protected'],
  ['Dump', 'protected'],
  ['none', 'unprotected'],
])('reads the annotation %j as %s', async (name, state) => {
  dump();
  rig.app.objects.statefulSet.annotations['stateful-apps.io/backup-cronjob'] =
    name;
  expect((await rig.protection()).state).toBe(state);
});

/** The times are those of its last success, its last start and now, in 2027 and UTC. */
it.each([
  [
    'runs as long as last time',
    '01-04T08 01-05T03 01-05T08',
    1,
    {},
    'protected',
  ],
  ['runs far longer', '01-04T08 01-05T03 01-05T13', 1, {}, 'failing'],
  ['hangs after short runs', '01-04T03 01-05T03 01-05T08', 1, {}, 'failing'],
  [
    'runs again after a failure',
    '01-03T03 01-05T03 01-05T03',
    1,
    {},
    'failing',
  ],
  ['is at home in Berlin', '01-04T02 01-04T02 01-05T01', 0, {}, 'protected'],
  ['has stopped in Berlin', '01-04T02 01-04T02 01-05T06', 0, {}, 'failing'],
  ['is at home in New York', '01-04T08 01-04T08 01-05T07', 0, {}, 'protected'],
  [
    'skips the hour that Berlin omits',
    '03-27T02 03-27T01 03-28T20',
    0,
    { schedule: '30 2 * * *', timeZone: 'Europe/Berlin' },
    'protected',
  ],
])('a CronJob that %s', async (_, times, active, spec, state) => {
  const [succeeded, scheduled, now] = times
    .split(' ')
    .map(it => `2027-${it}:00:00Z`);
  rig.now = Date.parse(now);
  rig.cronJob(
    {
      lastSuccessfulTime: succeeded,
      lastScheduleTime: scheduled,
      active: Array(active).fill({}),
    },
    { schedule: '0 3 * * *', ...spec },
  );
  expect((await rig.protection()).state).toBe(state);
});

it.each([
  ['catches up', { lastScheduleTime: '2027-01-05T03:00:00Z', active: [{}] }, 5],
  ['has missed its starting deadline', {}, 22],
])(
  'waits for a resumed CronJob that %s, but not indefinitely',
  async (_, status, hours) => {
    const lastSuccessfulTime = '2027-01-01T03:01:00Z';
    dump();
    rig.put('cronjobs', 'dump', {
      metadata: {
        namespace: 'course',
        annotations: { 'stateful-apps.io/copy-location': 'remote' },
        managedFields: [
          { time: rig.ago(0), fieldsV1: { 'f:spec': { 'f:suspend': {} } } },
        ],
      },
      spec: { schedule: '0 3 * * *' },
      status: { lastSuccessfulTime, ...status },
    });
    expect(await rig.protection()).toMatchObject({
      reason: expect.stringContaining('is catching up'),
      isPending: true,
    });
    rig.now += hours * HOUR;
    expect((await rig.protection()).reason).toContain('is overdue');
  },
);
