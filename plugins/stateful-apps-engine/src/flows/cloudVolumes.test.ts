import { loadFixture } from '../__fixtures__';
import { chartApp, refusalOf } from '../__testUtils__/chartApp';
import { onDriver, unscheduled } from '../__testUtils__/onDriver';
import {
  AZURE_LOCAL,
  LONGHORN_SINGLE,
  STORAGE_DRIVERS,
} from '../__testUtils__/storageDrivers';
import { forecast } from '../forecast/forecast';
import { decideGate } from '../forecast/gate';
import { planRepair } from '../operations/plan/planRepair';
import { suggestForStatus } from '../operations/status/suggestions';
import { assessApp } from '../status/assessApp';

const driver = name => STORAGE_DRIVERS.find(it => it.name === name);
const postgres = storage =>
  onDriver(storage, {
    image: 'postgres:15',
    claims: { data: '/var/lib/postgresql/data' },
  });
const volumeOf = app => assessApp(app, 1).identities[0].volumes[0];
const restartPod = app =>
  planRepair(app, { repair: 'restart-pod', ordinal: 0 });

const DRAIN = { type: 'drain-node', node: 'node-1' };
const QUESTIONS = [
  DRAIN,
  { type: 'lose-node', node: 'node-1' },
  { type: 'lose-node', node: 'node-2' },
  { type: 'replace-nodes' },
];
const outcomes = app => QUESTIONS.map(it => forecast(app, it).outcome);

function gateOf(app) {
  const row = { id: 'one/course/db', state: 'healthy', status: '' };
  return decideGate([{ ...row, ...forecast(app, DRAIN) }], [], {
    problems: [],
  }).decision;
}

describe('a volume with one copy and no node affinity', () => {
  it.each([
    [AZURE_LOCAL, 'data-lost', 'data-lost', 'unaffected', 'stop'],
    [LONGHORN_SINGLE, 'interrupted', 'unknown', 'unknown', 'proceed'],
    [
      driver('Longhorn, strict-local'),
      'reduced',
      'data-lost',
      'unaffected',
      'stop',
    ],
  ])(
    'is lost as its driver has it (%#)',
    (storage, drain, own, other, gate) => {
      const app = postgres(storage);
      expect(volumeOf(app).survival).toBe('dies-with-node');
      expect(outcomes(app)).toEqual([drain, own, other, 'data-lost']);
      expect(gateOf(app)).toBe(gate);
    },
  );

  it('is at risk in any restart on Azure, and lost from a cordoned node', () => {
    const app = postgres(AZURE_LOCAL);
    expect(restartPod(app).risks).toMatchObject([
      { sentence: expect.stringContaining('empty volume'), isRequired: true },
    ]);
    expect(forecast(app, { type: 'roll-out' }).sentence).not.toContain('kept');
    app.nodes[0].unschedulable = true;
    expect(refusalOf(restartPod(app))).toContain('is lost');
  });

  it.each([AZURE_LOCAL, LONGHORN_SINGLE])(
    'is lost with the nodes while its pod waits: $name',
    storage => {
      const app = postgres(storage);
      unscheduled(app);
      expect(outcomes(app).slice(1)).toEqual([
        'unknown',
        'unknown',
        'data-lost',
      ]);
    },
  );

  it('follows a restarted or drained pod on Longhorn', () => {
    const app = postgres(LONGHORN_SINGLE);
    expect(forecast(app, DRAIN).sentence).toContain(
      'replacing the node afterwards',
    );
    app.nodes[0].unschedulable = true;
    const { refusedBy, risks, loss } = restartPod(app);
    expect([refusedBy, risks, loss]).toEqual([undefined, undefined, undefined]);
  });
});

it('says that survival is assumed for an unknown driver, and changes no answer', () => {
  const known = postgres(driver('Ceph RBD'));
  const unknown = postgres({
    ...driver('Ceph RBD'),
    spec: { csi: { driver: 'csi.example.com' } },
  });
  expect(volumeOf(known).isSurvivalAssumed).toBeUndefined();
  expect(volumeOf(unknown)).toMatchObject({
    survival: 'survives-pod',
    isSurvivalAssumed: true,
    sentence: expect.stringMatching(/assumed.*csi\.example\.com/),
  });
  expect(outcomes(unknown)).toEqual(outcomes(known));
  expect(gateOf(unknown)).toBe(gateOf(known));
});

it.each(['eks.amazonaws.com/compute-type', 'example.com/pool'])(
  'keeps an EBS volume with an affinity by %s whose zone has no node',
  key => {
    const ebs = JSON.stringify(driver('AWS EBS, moved to Auto Mode'));
    const app = postgres(
      JSON.parse(ebs.replaceAll('eks.amazonaws.com/compute-type', key)),
    );
    expect(volumeOf(app).survival).toBe('survives-pod');
    app.nodes.shift();
    expect(unscheduled(app).next.sentence).toMatch(
      /node in the volume's zone\. Keep the PVC/,
    );
  },
);

it('refuses nothing on Fargate, and lists the placement as not checked', () => {
  const app = chartApp({ replicas: 2, claims: {} });
  const key = 'eks.amazonaws.com/compute-type';
  for (const node of app.nodes)
    node.taints = [{ key, value: 'fargate', effect: 'NoSchedule' }];
  for (const request of [
    { repair: 'restart' },
    { repair: 'restart-pod', ordinal: 0 },
    { repair: 'scale', replicas: 3 },
  ]) {
    const { refusedBy, risks = [], notChecked } = planRepair(app, request);
    expect(refusedBy).toBeUndefined();
    expect(risks.map(it => it.code)).not.toContain('NoNodeFits');
    expect(notChecked).toContainEqual(expect.stringContaining('Fargate'));
  }
});

it.each([
  { repair: 'restart' },
  { repair: 'restart-pod', ordinal: 2 },
  { repair: 'refresh-volume', ordinal: 2 },
])('does not refuse %j of Consul on Fargate', request => {
  const app = loadFixture('consul-persistent-healthy');
  const key = 'eks.amazonaws.com/compute-type';
  const nodes = app.nodes.map(it => ({
    ...it,
    taints: [{ key, value: 'fargate', effect: 'NoSchedule' }],
  }));
  expect(refusalOf(planRepair({ ...app, nodes }, request))).toBe('');
});

describe('an expansion on EBS', () => {
  const expanded = storage => {
    const app = chartApp();
    app.persistentVolumes[0].driver = driver(storage).spec.csi.driver;
    return app;
  };

  it('says to choose a size that lasts', () => {
    const notes = storage =>
      planRepair(expanded(storage), { repair: 'expand-volumes', size: '2Gi' })
        .notes ?? [];
    expect(notes('AWS EBS').join()).toContain('four in 24 hours');
    expect(notes('Ceph RBD')).toEqual([]);
  });

  it.each([
    "api error VolumeModificationRateExceeded: You've reached the maximum modification rate per volume limit.",
    'volume "vol-1" in OPTIMIZING state, cannot currently modify',
  ])('only waits after “%s”', message => {
    const app = expanded('AWS EBS');
    const conditions = [{ type: 'ControllerResizeError', message }];
    Object.assign(app.claims[0], {
      requestedBytes: 2 ** 31,
      resize: { status: 'ControllerResizeInProgress', conditions },
    });
    const view = assessApp(app, 1);
    expect(view.verdict.next.sentence).toMatch(
      /Only waiting helps.*Free space/,
    );
    expect(suggestForStatus(view)).toEqual([]);
  });
});
