import {
  annotated,
  budget,
  chartApp,
  LABELS,
  PEERS,
  refusalOf,
  service,
} from '../__testUtils__/chartApp';
import { forecast } from '../forecast/forecast';
import { withSnapshots } from '../operations/__testUtils__/withSnapshots';
import { planRepair } from '../operations/plan/planRepair';
import { advise } from '../recommendations/advise';
import { assessApp } from '../status/assessApp';
import { findSiblings } from '../status/replication/siblings';

const RESTART = { repair: 'restart' };
const ROLLOUT = { type: 'roll-out' };
const CLIENTS = service('db-client', { selector: LABELS });
const scale = replicas => ({ repair: 'scale', replicas });
const reasons = inputs => advise(inputs).items.map(it => it.reason);

function risks(inputs, request = RESTART) {
  const plan = planRepair(inputs, request);
  expect(refusalOf(plan)).toBe('');
  return (plan.risks ?? []).map(it => it.code);
}

function labelled(key, values, others) {
  const inputs = chartApp({ replicas: values.length, others });
  inputs.pods.forEach((pod, ordinal) => {
    pod.labels = { ...pod.labels, [key]: values[ordinal] };
  });
  return inputs;
}

describe('roles', () => {
  it('matches a PDB against each pod', () => {
    const inputs = labelled(
      'role',
      ['replica', 'primary'],
      [
        budget({
          minAvailable: 1,
          selector: { matchLabels: { ...LABELS, role: 'primary' } },
        }),
      ],
    );
    const drain = node =>
      forecast(inputs, { type: 'drain-node', node }).outcome;
    expect([drain('node-0'), drain('node-1')]).toEqual(['reduced', 'blocked']);
    expect(reasons(inputs).join()).not.toContain('DisruptionBudget');
    expect(refusalOf(planRepair(inputs, RESTART))).toContain(
      'protects the pod with role=primary, which is db-1',
    );
    expect(assessApp(inputs, 1).verdict.sentence).toContain(
      'Replication is not checked.',
    );
  });

  it("replaces a Service's only pod last, and names that Service", () => {
    const inputs = labelled(
      'db-active',
      ['false', 'false', 'true'],
      [service('db-active', { selector: { ...LABELS, 'db-active': 'true' } })],
    );
    const { steps, notes } = planRepair(inputs, RESTART);
    expect(assessApp(inputs, 1).identities[2].appRole).toEqual({
      name: 'db-active=true',
    });
    expect(steps.at(-2).action.pods).toMatchObject([{ pod: 'db-2' }]);
    for (const text of [notes.join(), forecast(inputs, ROLLOUT).sentence])
      expect(text).toContain('Service db-active loses its only pod, db-2');
    expect(risks(inputs)).toEqual([]);
  });

  it('takes no label of Kubernetes for a role', () => {
    const key = 'statefulset.kubernetes.io/pod-name';
    const inputs = labelled(
      key,
      ['db-0', 'db-1'],
      [service('db-0', { selector: { [key]: 'db-0' } })],
    );
    expect(assessApp(inputs, 1).identities[0].appRole).toBeUndefined();
  });
});

describe('siblings', () => {
  const ZONES = { PEERS: 'db-a-0.db,db-b-0.db,db-c-0.db' };
  function zones(options, stopped?) {
    const apps = ['db-a', 'db-b', 'db-c'].map(name =>
      chartApp({
        metadata: { name },
        replicas: name === stopped ? 0 : 1,
        others: [CLIENTS],
        ...options,
      }),
    );
    return {
      ...apps[0],
      siblings: findSiblings(
        apps[0],
        apps.map(it => it.statefulSet),
        set => apps.find(it => it.statefulSet === set).pods,
      ),
    };
  }

  it('counts a shared Service towards availability', () => {
    const inputs = zones({ env: ZONES });
    expect(planRepair(inputs, RESTART).notes).toEqual([
      expect.stringContaining('2 of 3 pods stay ready'),
    ]);
    expect(risks(inputs)).toEqual([]);
    expect(forecast(inputs, ROLLOUT).mayStayAvailable).toBe(true);
  });

  it.each([{ env: ZONES }, { image: 'hashicorp/vault' }])(
    'counts a majority with %j',
    options => {
      expect(planRepair(zones(options, 'db-b'), RESTART).risks).toMatchObject([
        {
          code: 'MajorityRemoved',
          sentence: expect.stringContaining('db-b (0 ready)'),
        },
      ]);
    },
  );

  it('counts no majority for a shared Service alone, and relaxes no precheck', () => {
    expect(risks(zones({}, 'db-b'))).toEqual([]);
    expect(
      planRepair(
        zones({
          image: 'redis',
          env: ZONES,
          claims: {},
          emptyDirs: { data: '/data' },
        }),
        RESTART,
      ).refusedBy,
    ).toBe('QuorumKept');
    expect(zones({ others: [] }).siblings).toEqual([]);
  });

  it("shares a PDB's allowance in a drain", () => {
    const { sentence } = forecast(
      zones({ others: [budget({ maxUnavailable: 1 }, 1)] }),
      { type: 'drain-node', node: 'node-0' },
    );
    expect(sentence).toContain('Worst case: The change is blocked.');
  });
});

describe('scaling', () => {
  it.each([
    [{}, ['VoterNotRemoved', 'ShardRemoved']],
    [{ image: 'elasticsearch' }, ['VoterNotRemoved', 'ShardRemoved']],
    [{ image: 'hashicorp/vault' }, ['VoterNotRemoved']],
    [{ metadata: annotated('replication', ' Primary') }, []],
    [
      { metadata: annotated('replication', 'shards') },
      ['VoterNotRemoved', 'ShardRemoved'],
    ],
  ])('down with %j has the risks %j', (options, expected) => {
    expect(risks(chartApp({ replicas: 3, ...options }), scale(2))).toEqual(
      expected,
    );
  });

  it('up notes a replica that the peer list lacks', () => {
    const inputs = chartApp({ replicas: 3, env: PEERS, others: [CLIENTS] });
    expect(risks(inputs, scale(4))).toEqual([]);
    expect(planRepair(inputs, scale(4)).notes.join()).toContain(
      'db-3 is not in the peer list',
    );
  });

  it.each([
    [3, scale(2), 'db-2, which the StatefulSet will not have'],
    [2, RESTART, 'db-2, which the StatefulSet does not have'],
    [1, { repair: 'restart-pod', ordinal: 0 }, 'db-1, db-2, which'],
    [1, scale(2), 'db-2, which'],
    [3, RESTART, 'nothing'],
    [2, scale(3), 'nothing'],
    [3, scale(0), 'nothing'],
  ])(
    'with %d of three listed peers, %j notes %s',
    (replicas, request, text) => {
      const plan = planRepair(chartApp({ replicas, env: PEERS }), request);
      expect(refusalOf(plan)).toBe('');
      const note = plan.notes?.find(it => it.includes('peer list'));
      expect(note ?? 'nothing').toContain(text);
    },
  );

  it('up warns of a PVC that all pods mount', () => {
    const inputs = chartApp({
      spec: { volumeClaimTemplates: [] },
      pod: {
        volumes: [
          { name: 'data', persistentVolumeClaim: { claimName: 'files' } },
        ],
      },
    });
    expect(planRepair(inputs, scale(2)).risks).toMatchObject([
      {
        code: 'SharedClaim',
        sentence: expect.stringMatching(/PVC files.*ReadWriteOnce/),
      },
    ]);
  });
});

it('reports an invalid replication annotation', () => {
  expect(
    assessApp(chartApp({ metadata: annotated('replication', 'raft') }), 1)
      .verdict.sentence,
  ).toContain('use quorum, primary, shards or independent');
});

it('notes an init container in a restore, and says that all replicas stop', () => {
  const initContainers = [
    { name: 'owner', volumeMounts: [{ name: 'data', mountPath: '/data' }] },
  ];
  const plan = planRepair(
    withSnapshots(
      chartApp({ replicas: 3, env: PEERS, pod: { initContainers } }),
    ),
    { repair: 'restore-volumes', snapshot: 'first' },
  );
  expect(plan.risks).toMatchObject([
    {
      code: 'MajorityRemoved',
      sentence: expect.stringContaining('All replicas stop.'),
    },
    { code: 'ReplicasMayDiffer' },
  ]);
  expect(plan.notes.join()).toContain('An init container');
});

describe('a rollout forecast', () => {
  it('tells an outage from replicas that stay ready', () => {
    expect(
      [1, 3].map(
        replicas => forecast(chartApp({ replicas }), ROLLOUT).mayStayAvailable,
      ),
    ).toEqual([undefined, true]);
  });

  it('marks a guess', () => {
    expect(
      forecast(
        chartApp({ claims: {}, emptyDirs: { app: '/opt/app/data' } }),
        ROLLOUT,
      ).sentence,
    ).toContain('probably');
  });

  it('agrees with the plan and the recommendation on a PDB that allows nothing', () => {
    const inputs = chartApp({ others: [budget({ minAvailable: 1 })] });
    expect(forecast(inputs, ROLLOUT).sentence).toContain('restart is refused');
    expect(planRepair(inputs, RESTART).refusedBy).toBe('DisruptionAllowed');
    expect(reasons(inputs)).toContain('DisruptionBudgetBlocks');
  });
});

describe('Redis', () => {
  const redis = (args, more = {}) =>
    chartApp({ image: 'redis:7', container: { args }, ...more });

  it.each([
    [['--save', '', '--appendonly', 'no'], true],
    [['--save ""'], true],
    [['sh', '-c', "redis-server --save '' --appendonly no"], true],
    [['--save', '', '--appendonly', 'yes'], false],
    [['--appendonly', 'no'], false],
    [['/etc/redis.conf', '--save', ''], false],
    [['--save', '', '--replicaof', 'main', '6379'], false],
  ])('with %j loses its data in a restart: %s', (args, isLost) => {
    expect(planRepair(redis(args), RESTART).risks ?? []).toMatchObject(
      isLost ? [{ code: 'MemoryDataLost', isRequired: true }] : [],
    );
  });

  it('recovers nothing from the snapshot of a replica', () => {
    const inputs = withSnapshots(redis(['--replicaof', 'main', '6379']));
    expect(
      planRepair(inputs, { repair: 'restore-volumes', snapshot: 'first' })
        .risks[0].sentence,
    ).toContain('recovers nothing');
  });

  it('has unchecked replication under Sentinel', () => {
    const inputs = redis([], {
      replicas: 3,
      sidecars: [{ name: 'sentinel', image: 'redis:7' }],
    });
    expect(assessApp(inputs, 1).verdict.sentence).toContain(
      'Replication is not checked.',
    );
  });
});

describe('data directories', () => {
  const mounted = (image, data, more = {}) =>
    chartApp({ image, claims: { data }, ...more });

  it.each([
    ['mongo:7', '/data', '/data/db', { container: { args: ['--auth'] } }],
    ['confluentinc/cp-kafka', '/var/lib/kafka', '/var/lib/kafka/data', {}],
    [
      'postgres:16',
      '/var/lib/postgresql',
      '/var/lib/postgresql/data',
      { container: { envFrom: [{}] } },
    ],
    [
      'postgres:16',
      '/var/lib/postgresql',
      '/var/lib/postgresql/data',
      { env: { PGDATA: '/var/lib/postgresql/data/pg' } },
    ],
    [
      'pgvector/pgvector:pg16',
      '/var/lib/postgresql',
      '/var/lib/postgresql/data',
      {},
    ],
    [
      'postgis/postgis:16-3.4',
      '/var/lib/postgresql',
      '/var/lib/postgresql/data',
      {},
    ],
    ['apache/kafka', '/var/lib/kafka/data', '/tmp', {}],
    ['zookeeper', '/data', ['/data', '/datalog'], {}],
    ['valkey/valkey', '/var/data', '/data', {}],
  ])(
    '%s loses its data with a PVC at %s, and not at %s',
    (image, wrong, right, more) => {
      expect(risks(mounted(image, wrong, more))).toEqual(['ContainerDataLost']);
      expect(risks(mounted(image, right, more))).toEqual([]);
    },
  );

  it('accepts a parent mount on CRI-O', () => {
    const inputs = mounted('mongo:7', '/data');
    inputs.nodes[0].ignoresImageVolumes = true;
    expect(risks(inputs)).toEqual([]);
  });
});
