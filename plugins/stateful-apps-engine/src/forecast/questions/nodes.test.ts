import { loadFixture } from '../../__fixtures__';
import { memberInputs } from '../../__fixtures__/memberInputs';
import {
  budget,
  chartApp,
  LABELS,
  makeUnready,
  NO_PROBE,
} from '../../__testUtils__/chartApp';
import { patroniApp } from '../../__testUtils__/patroniApp';
import { buildApp, parseConsulInput, projectObject } from '../../common';
import { drainOrder } from '../drainOrder';
import { forecast } from '../forecast';

const REPLACE = { type: 'replace-nodes' };
const DRAIN = { type: 'drain-node', node: 'node-0' };
const OUTAGE = { type: 'zone-outage', zone: 'zone-0' };

/** Puts the nodes into zones, and makes the volumes zonal disks. */
function zonal(inputs, zoneOf = index => index) {
  inputs.nodes = inputs.nodes.map((it, index) => ({
    ...it,
    zone: `zone-${zoneOf(index)}`,
  }));
  inputs.persistentVolumes = inputs.persistentVolumes.map(
    ({ pinnedToNodes, ...it }) => ({
      ...it,
      source: 'csi',
      pinnedToZones: [
        inputs.nodes.find(({ name }) => name === pinnedToNodes[0]).zone,
      ],
    }),
  );
  return inputs;
}

function withNodes(inputs, length) {
  const nodes = Array.from({ length }, (_, index) => ({
    ...inputs.nodes[0],
    name: `node-${index}`,
    labels: { 'kubernetes.io/hostname': `node-${index}` },
  }));
  return { ...inputs, nodes };
}

function paced(inputs, disruptionsAllowed = 1) {
  return {
    ...inputs,
    disruptionBudgets: [
      {
        name: 'pdb',
        matchLabels: {},
        maxUnavailable: String(disruptionsAllowed),
        disruptionsAllowed,
      },
    ],
  };
}

/** Recorded servers with the probes of a created app. */
function consul(choices = {}, fixture = 'consul-persistent-healthy') {
  const inputs = loadFixture(fixture);
  const set = buildApp(
    parseConsulInput({ ...inputs.ref, gossipEncryption: false, ...choices }),
  ).objects.at(-1);
  const {
    app,
    separation,
    podManagementPolicy,
    terminationGracePeriodSeconds,
  } = projectObject('statefulsets', {
    ...set,
    metadata: { ...set.metadata, uid: 'a' },
  });
  return {
    ...inputs,
    disruptionBudgets: [],
    statefulSet: {
      ...inputs.statefulSet,
      app,
      separation,
      podManagementPolicy,
      terminationGracePeriodSeconds,
    },
  };
}

const course = () => consul({ preset: 'course' }, 'consul-no-volume');
const etcd = () => memberInputs([], { addCommand: 'member add' });
const three = (options = {}) => chartApp({ replicas: 3, ...options });

function stopped() {
  const inputs = chartApp();
  return {
    ...inputs,
    pods: [],
    statefulSet: { ...inputs.statefulSet, replicas: 0 },
  };
}

describe('replace-nodes', () => {
  it.each([
    [
      'Consul that waits for votes',
      () => paced(zonal(consul())),
      'continues',
      'Writes continue',
    ],
    [
      'the same without volumes',
      () => paced(consul({}, 'consul-no-volume')),
      'continues',
      'Writes continue',
    ],
    [
      'the same without the leave hook',
      () =>
        paced(
          zonal(consul({ leave: { enabled: false }, tls: false, acls: false })),
        ),
      'interrupted',
      'Writes pause',
    ],
    [
      'the same on local volumes',
      () => paced(consul()),
      'at-risk',
      'Pending until its PVC is deleted',
    ],
    [
      'the same without a PDB',
      () => zonal(consul()),
      'at-risk',
      'No PodDisruptionBudget',
    ],
    [
      'Consul that is ready at once',
      () => paced(zonal(consul({ readinessProbe: false }))),
      'at-risk',
      'ready before it is a voter',
    ],
    ["the course's Consul", course, 'data-lost', 'No PodDisruptionBudget'],
    [
      'etcd on zonal disks',
      () => paced(zonal(etcd())),
      'interrupted',
      'Writes pause',
    ],
    [
      'etcd whose probe only opens a port',
      () => paced(zonal(memberInputs([], { isReadyByPort: true }))),
      'at-risk',
      'only opens a port',
    ],
    [
      'etcd with a loose PDB',
      () => paced(zonal(etcd()), 2),
      'at-risk',
      'too many evictions',
    ],
    [
      'etcd on local volumes',
      () => paced(etcd()),
      'blocked',
      'cannot rejoin without its data',
    ],
    [
      'the same without a PDB',
      () => ({ ...etcd(), disruptionBudgets: [] }),
      'data-lost',
      'lose their local volumes',
    ],
    [
      'Patroni on zonal disks',
      () => paced(zonal(patroniApp())),
      'interrupted',
      'db-0 is the primary',
    ],
    [
      'Patroni on local volumes, with a spare node',
      () => paced(withNodes(patroniApp(), 4)),
      'at-risk',
      'resyncs',
    ],
    [
      'the same if the spare node is cordoned',
      () => {
        const inputs = paced(withNodes(patroniApp(), 4));
        inputs.nodes[3].unschedulable = true;
        return inputs;
      },
      'at-risk',
      'If its new volume lands',
    ],
    [
      'the same with a replica on every node',
      () => paced(withNodes(patroniApp(), 3)),
      'blocked',
      'lands beside one',
    ],
    [
      'the same without a PDB',
      patroniApp,
      'data-lost',
      'lose their local volumes',
    ],
    [
      'one replica on a zonal disk',
      () => zonal(chartApp()),
      'interrupted',
      'The app is down',
    ],
    ['one replica on a local volume', chartApp, 'data-lost', 'db-0 loses'],
    [
      'nginx with edits on a local volume',
      () =>
        chartApp({
          image: 'nginx',
          claims: { html: '/usr/share/nginx/html' },
          pod: {
            initContainers: [
              {
                name: 'html',
                volumeMounts: [{ name: 'html', mountPath: '/html' }],
              },
            ],
          },
        }),
      'data-lost',
      'db-0 loses',
    ],
    ['an app at zero replicas', stopped, 'data-lost', 'data-db-0'],
    [
      'pods without a probe',
      () => paced(zonal(three({ container: NO_PROBE }))),
      'at-risk',
      'no readiness probe',
    ],
    [
      'a PDB that allows nothing',
      () => paced(three(), 0),
      'blocked',
      'never allows',
    ],
    [
      'local volumes on one node',
      () => paced(three({ nodeOf: () => 0 })),
      'blocked',
      'only on node-0',
    ],
    [
      'zonal disks that can leave their node',
      () => paced(zonal(three({ nodeOf: () => 0 }), () => 0)),
      'interrupted',
      '2 of 3',
    ],
  ])('forecasts %s', (_, app, outcome, cause) => {
    expect(forecast(app(), REPLACE)).toMatchObject({
      outcome,
      sentence: expect.stringContaining(cause),
    });
  });

  it.each([
    ['kubernetes.io/hostname = node-1', 'unaffected'],
    [{ 'kubernetes.io/hostname': 'node-0' }, 'data-lost'],
  ])('replaces only the nodes that match %j', (nodeSelector, outcome) => {
    expect(forecast(chartApp(), { ...REPLACE, nodeSelector }).outcome).toBe(
      outcome,
    );
  });

  it('does not take a pod that is starting for a block', () => {
    const inputs = zonal(three({ others: [budget({ maxUnavailable: 1 })] }));
    makeUnready(inputs, 2);
    expect(forecast(inputs, REPLACE).outcome).toBe('interrupted');
  });

  it('is unknown without the nodes', () => {
    const inputs = { ...chartApp(), nodes: [] };
    inputs.freshness.find(it => it.resource === 'nodes').state = 'forbidden';
    expect(forecast(inputs, REPLACE).outcome).toBe('unknown');
  });
});

describe('zone-outage', () => {
  const twoInZone = index => Number(index > 1);

  it.each([
    [
      'a minority of etcd',
      () => zonal(etcd()),
      /continues|interrupted/,
      'continue.',
    ],
    [
      'a majority with disks',
      () => zonal(consul(), twoInZone),
      /interrupted/,
      'fail until the zone returns',
    ],
    [
      'a majority without disks',
      () => zonal(course(), twoInZone),
      /quorum-lost/,
      'does not recover',
    ],
    ['a primary', () => zonal(patroniApp()), /interrupted/, 'A failover loses'],
    [
      'a local volume',
      () => ({ ...chartApp(), nodes: zonal(chartApp()).nodes }),
      /interrupted/,
      'down until the zone returns',
    ],
    [
      'an emptyDir',
      () => zonal(chartApp({ claims: {}, emptyDirs: { data: '/data' } })),
      /data-lost/,
      'is lost',
    ],
    [
      'no pod',
      () => zonal(chartApp({ nodeOf: () => 1 })),
      /unaffected/,
      'zone-0',
    ],
  ])('forecasts a zone with %s', (_, app, outcome, cause) => {
    expect(forecast(app(), OUTAGE)).toMatchObject({
      outcome: expect.stringMatching(outcome),
      sentence: expect.stringContaining(cause),
    });
  });
});

describe('one node', () => {
  it.each([
    [false, 'blocked'],
    [true, 'reduced'],
    [undefined, 'unknown'],
  ])('shares a PDB with a pod whose canMove is %s', (canMove, outcome) => {
    const siblings = [
      {
        name: 'other',
        replicas: 1,
        ready: [{ labels: LABELS, nodeName: 'node-0', canMove }],
      },
    ];
    expect(forecast({ ...paced(three()), siblings }, DRAIN).outcome).toBe(
      outcome,
    );
  });

  it.each([
    ['AlwaysAllow', 'reduced'],
    ['IfHealthyBudget', 'blocked'],
  ])(
    'evicts an unready pod under %s',
    (unhealthyPodEvictionPolicy, outcome) => {
      const inputs = three({
        others: [budget({ maxUnavailable: 1, unhealthyPodEvictionPolicy })],
      });
      makeUnready(inputs, 0, 1);
      expect(forecast(inputs, DRAIN).outcome).toBe(outcome);
    },
  );

  it('moves a pod only to a node that it selects', () => {
    const app = pod => zonal(chartApp({ pod }), () => 0);
    expect(forecast(app({}), DRAIN).outcome).toBe('interrupted');
    expect(
      forecast(
        app({ nodeSelector: { 'kubernetes.io/hostname': 'node-0' } }),
        DRAIN,
      ).outcome,
    ).toBe('reduced');
  });

  it('loses only data that has no other copy', () => {
    const loss = { ...DRAIN, type: 'lose-node' };
    expect(forecast(patroniApp({ primary: 1 }), loss).outcome).toBe('reduced');
    expect(forecast(stopped(), loss).outcome).toBe('data-lost');
  });
});

describe('replace-nodes beside other StatefulSets', () => {
  const sibling = name => ({
    name,
    replicas: 1,
    quorumBy: 'image',
    ready: [{ labels: LABELS, nodeName: 'node-1' }],
  });

  it('loses the majority of a shared quorum, unless one PDB covers all', () => {
    const inputs = { ...zonal(chartApp()), siblings: ['b', 'c'].map(sibling) };
    expect(forecast(inputs, REPLACE).outcome).toBe('at-risk');
    expect(forecast(paced(inputs), REPLACE).outcome).toBe('interrupted');
  });

  it('counts the siblings on a node in the drain order too', () => {
    const inputs = {
      ...zonal(chartApp({ nodeOf: () => 1 }), () => 0),
      siblings: ['b', 'c'].map(sibling),
    };
    const [step] = drainOrder(inputs).nodes;
    expect(step.forecast.outcome).toBe('at-risk');
    expect(step.forecast).toEqual(
      forecast(inputs, { ...DRAIN, node: 'node-1' }),
    );
  });

  it("does not take a sibling's starting pod for a block", () => {
    const inputs = {
      ...paced(zonal(three())),
      siblings: [{ name: 'b', replicas: 1, ready: [] }],
    };
    inputs.disruptionBudgets[0].disruptionsAllowed = 0;
    expect(forecast(inputs, REPLACE).outcome).toBe('unknown');
  });
});

it('does not rely on a probe that a partition holds back', () => {
  const inputs = paced(zonal(three()));
  inputs.statefulSet.partition = 3;
  inputs.statefulSet.status.updateRevision = 'newer';
  expect(forecast(inputs, REPLACE).outcome).toBe('unknown');
});

it.each([REPLACE, { ...OUTAGE, zone: 'zone-1' }])(
  'does not know where the voters of another StatefulSet run in $type',
  question => {
    const inputs = paced(zonal(consul()));
    inputs.statefulSet.replicas = 2;
    inputs.pods = inputs.pods.filter(it => it.ordinal < 2);
    inputs.claims = inputs.claims.filter(it => !it.name.endsWith('-2'));
    const { outcome, notKnown } = forecast(inputs, question);
    expect(notKnown.join()).toContain('voters outside this StatefulSet');
    expect(outcome).not.toBe('continues');
  },
);
