import { loadFixture } from '../__fixtures__';
import { budget, chartApp, LABELS, refusalOf } from '../__testUtils__/chartApp';
import { onDriver, unscheduled } from '../__testUtils__/onDriver';
import { STORAGE_DRIVERS } from '../__testUtils__/storageDrivers';
import { projectObject } from '../common';
import { nodesFindings } from '../create/preflight/nodes';
import { forecast } from '../forecast/forecast';
import { withSnapshots } from '../operations/__testUtils__';
import { nodeFitRisk } from '../operations/judge/risks/nodeFit';
import { planRepair } from '../operations/plan/planRepair';
import { NEW_REVISION } from '../operations/steps/effects';
import { createContext } from '../status/createContext';
import { fittingNodes } from '../status/placement/scheduler';

const HOST = 'kubernetes.io/hostname';
const among = { topologyKey: HOST, labelSelector: { matchLabels: LABELS } };
const required = value => ({
  requiredDuringSchedulingIgnoredDuringExecution: value,
});
const scale = (app, replicas) => planRepair(app, { repair: 'scale', replicas });
const codes = plan =>
  plan.refusedBy ?? (plan.risks ?? []).map(it => it.code).join();
const drain = app =>
  forecast(app, { type: 'drain-node', node: app.pods[0].nodeName });

const ZONAL = STORAGE_DRIVERS.find(
  it => !it.isLocal && it.allowed.length === 1,
);
const ANYWHERE = STORAGE_DRIVERS.find(it => !it.spec.nodeAffinity);

describe.each(STORAGE_DRIVERS)('a volume of $name', driver => {
  it('allows its nodes, and is lost with one only if it is local', () => {
    const app = onDriver(driver);
    expect(
      fittingNodes(createContext(app), 0, []).nodes.map(it => it.name),
    ).toEqual(driver.allowed);
    expect(drain(app).outcome).toBe(
      driver.allowed.length > 1 ? 'interrupted' : 'reduced',
    );
    expect(forecast(app, { type: 'replace-nodes' }).outcome).toBe(
      driver.isLocal ? 'data-lost' : 'interrupted',
    );
  });
});

it.each(STORAGE_DRIVERS.filter(it => it.spec.nodeAffinity))(
  'does not blame a volume of $name for a full node',
  driver => {
    const { reason, next } = unscheduled(withSnapshots(onDriver(driver)));
    expect([reason, next.requests]).toEqual(['Unschedulable', undefined]);
    expect(next.sentence).toContain('Keep the PVC');
  },
);

describe('if no node fits', () => {
  it('adding a pod is a risk, and stopping one is refused', () => {
    const app = onDriver(ZONAL);
    for (const node of app.nodes)
      node.unschedulable = ZONAL.allowed.includes(node.name);
    expect(
      refusalOf(planRepair(app, { repair: 'restart-pod', ordinal: 0 })),
    ).toContain('can be mounted only on');

    app.pods = [];
    Object.assign(app.statefulSet, {
      replicas: 0,
      status: { ...app.statefulSet.status, replicas: 0, readyReplicas: 0 },
    });
    expect(codes(scale(app, 1))).toBe('NoNodeFits');
    expect(
      codes(
        scale(
          chartApp({
            pod: { affinity: { podAntiAffinity: required([among]) } },
          }),
          4,
        ),
      ),
    ).toBe('NoNodeFits');
  });

  it('a pod whose node has lost its label is not restarted', () => {
    expect(
      refusalOf(
        planRepair(chartApp({ pod: { nodeSelector: { pool: 'db' } } }), {
          repair: 'restart',
        }),
      ),
    ).toContain('node selector');
  });

  it.each([
    ['refusal', {}],
    ['warning', { 'karpenter.sh/nodepool': 'default' }],
  ])('the preflight gives a %s with the labels %j', (level, labels) => {
    const options = {
      kind: 'consul',
      servers: 5,
      antiAffinity: { type: 'required', topologyKey: HOST },
    };
    const items = chartApp().nodes.map(it => ({ ...it, labels }));
    expect(
      nodesFindings({ request: { options }, nodes: { known: true, items } }),
    ).toMatchObject([{ level }]);
  });

  it.each([
    ['500', true],
    ['500m', false],
  ])('a CPU request of %s is a risk: %s', (cpu, isRisk) => {
    const template = {
      spec: { containers: [{ resources: { requests: { cpu } } }] },
    };
    const context = createContext({
      ...onDriver(ZONAL),
      change: { update: { template } },
    });
    const round = {
      started: context.slots,
      stopped: context.slots,
      revision: NEW_REVISION,
    };
    expect(Boolean(nodeFitRisk({ context }, [round]))).toBe(isRisk);
  });
});

it.each([
  [{}, ''],
  [{ nodeAffinityPolicy: 'Ignore' }, 'NoNodeFits'],
  [{ minDomains: 3 }, 'NoNodeFits'],
  [{ minDomains: 3, labelSelector: {} }, ''],
  [{ minDomains: 3, maxSkew: 2 }, ''],
  [{ minDomains: 3, matchLabelKeys: ['controller-revision-hash'] }, ''],
])('spreads over the selected nodes with %j', (fields, expected) => {
  const nodeSelectorTerms = [
    {
      matchExpressions: [
        { key: HOST, operator: 'In', values: ['node-0', 'node-1'] },
      ],
    },
  ];
  const pod = {
    affinity: { nodeAffinity: required({ nodeSelectorTerms }) },
    topologySpreadConstraints: [{ ...among, maxSkew: 1, ...fields }],
  };
  expect(codes(scale(chartApp({ replicas: 2, pod }), 3))).toBe(expected);
});

it('turns only yes into unknown for a constraint that is not modeled, and refuses nothing', () => {
  const shape = { pod: { affinity: { podAffinity: required([among]) } } };
  const app = onDriver(ANYWHERE, shape);
  expect([drain(app).outcome, drain(onDriver(ZONAL, shape)).outcome]).toEqual([
    'unknown',
    'reduced',
  ]);

  app.nodes[0].unschedulable = true;
  const plan = planRepair(app, { repair: 'restart-pod', ordinal: 0 });
  expect(codes(plan)).toBe('');
  expect(plan.notChecked.join()).toContain('pod affinity');
});

describe('a forecast', () => {
  it('and the status lead with the outage of a drained app', () => {
    const app = chartApp();
    const { staysDown, summary } = drain(app);
    expect(staysDown).toBe(true);
    expect(summary).toMatch(
      /^The app is down until node-0 is uncordoned\.( [^.]+\.){2}$/,
    );

    app.nodes[0].unschedulable = true;
    expect(unscheduled(app, app.now)).toMatchObject({
      sentence: expect.stringMatching(
        /^The app is down until node-0 is uncordoned/,
      ),
      state: 'needs-person',
      next: { sentence: expect.stringMatching(/^Uncordon node-0/) },
    });
  });

  it.each([1, 2])(
    "expects Zalando's operator to move the primary of %i pods",
    replicas => {
      const selector = { matchLabels: { ...LABELS, 'spilo-role': 'master' } };
      const app = onDriver(ANYWHERE, {
        replicas,
        nodeOf: it => it + 1,
        others: [budget({ minAvailable: 1, selector })],
      });
      app.pods[0].labels = selector.matchLabels;
      expect(drain(app)).toMatchObject({
        outcome: 'interrupted',
        summary: expect.stringContaining(
          'requires the running Postgres operator',
        ),
      });
    },
  );

  it('says whether a surge node frees the drain, and names what holds Karpenter', () => {
    const shape = {
      replicas: 2,
      nodeOf: () => ZONAL.allowed[0].at(-1),
      others: [budget({ maxUnavailable: 1 }, 1)],
    };
    const upgrade = app => forecast(app, { type: 'replace-nodes' }).summary;
    expect(upgrade(onDriver(ZONAL, shape))).toContain(
      'A surge node frees the drain',
    );
    expect(upgrade(chartApp(shape))).toContain('A surge node does not help');

    const app = onDriver(ANYWHERE);
    const metadata = {
      ...app.pods[0],
      annotations: { 'karpenter.sh/do-not-disrupt': 'true' },
    };
    app.pods[0].isDoNotDisrupt = projectObject('pods', {
      metadata,
      spec: {},
    }).isDoNotDisrupt;
    expect(upgrade(app) ?? drain(app).sentence).toContain(
      'karpenter.sh/do-not-disrupt',
    );
  });

  it.each([
    [33, true],
    [34, false],
  ])(
    'on Kubernetes 1.%i warns that Parallel ignores minReadySeconds: %s',
    (kubeletMinor, warns) => {
      const app = loadFixture('consul-healthy');
      app.statefulSet.app.consul = { unread: [] };
      Object.assign(app.statefulSet, {
        podManagementPolicy: 'Parallel',
        minReadySeconds: 30,
      });
      for (const node of app.nodes) node.kubeletMinor = kubeletMinor;
      expect(
        /nodes run 1\.33.*ReadyBeforeVoting/.test(
          forecast(app, { type: 'roll-out' }).sentence,
        ),
      ).toBe(warns);
    },
  );
});
