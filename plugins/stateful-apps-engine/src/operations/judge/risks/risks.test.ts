import { loadFixture } from '../../../__fixtures__';
import {
  chartApp,
  LABELS,
  makeUnready,
  NO_PROBE,
  ON_DELETE,
  PEERS,
  refusalOf,
  service,
} from '../../../__testUtils__/chartApp';
import { forecast } from '../../../forecast/forecast';
import { approvedRun } from '../../__testUtils__';
import { whyNoConsent } from '../../plan/consent';
import { planRepair } from '../../plan/planRepair';
import { nextMove } from '../../run/nextMove';

const RESTART = { repair: 'restart' };
const scale = replicas => ({ repair: 'scale', replicas });
const CLIENTS = [service('db-client', { selector: LABELS })];
const owning = (manager, operation, ...fields) => ({
  manager,
  operation,
  fieldsV1: { 'f:spec': Object.fromEntries(fields.map(it => [`f:${it}`, {}])) },
});

/** The codes of a plan that passes, with `!` if a caller must accept the risk. */
function risksIn(inputs, request) {
  const plan = planRepair(inputs, request);
  expect(refusalOf(plan)).toBe('');
  return (plan.risks ?? [])
    .map(it => it.code + (it.isRequired ? '!' : ''))
    .join(' ');
}

describe('the risks of a plan', () => {
  it.each([
    ['scratch space beside a PVC', { emptyDirs: { tmp: '/tmp' } }, RESTART, ''],
    [
      'only scratch space',
      { claims: {}, emptyDirs: { tmp: '/tmp' } },
      RESTART,
      '',
    ],
    [
      'replicated data on emptyDirs',
      { replicas: 3, env: PEERS, claims: {}, emptyDirs: { data: '/data' } },
      RESTART,
      'EmptyDirCleared!',
    ],
    [
      'a database without a volume',
      { image: 'redis:8', claims: {} },
      RESTART,
      'ContainerDataLost!',
    ],
    [
      'a new replica behind a Service',
      { others: CLIENTS },
      scale(2),
      'EmptyReplica!',
    ],
    [
      'a new follower',
      {
        others: CLIENTS,
        image: 'bitnami/redis',
        env: { REDIS_REPLICATION_MODE: 'replica' },
        replicas: 2,
      },
      scale(3),
      '',
    ],
    [
      'a peer list',
      { replicas: 3, env: PEERS },
      scale(1),
      'MajorityRemoved! ShardRemoved!',
    ],
    [
      'a minority of a peer list',
      { replicas: 3, env: PEERS },
      scale(2),
      'VoterNotRemoved! ShardRemoved!',
    ],
    [
      'a peer list, in two steps',
      { replicas: 3, env: { PEERS: 'db-{0...4}.db' } },
      scale(2),
      'MajorityRemoved! ShardRemoved!',
    ],
    [
      'peers named by a variable',
      {
        replicas: 3,
        env: { SET: 'db' },
        container: { args: ['--join=$(SET)-0.db,$(SET)-1.db'] },
      },
      scale(1),
      'MajorityRemoved! ShardRemoved!',
    ],
    [
      "another app's peers",
      {
        replicas: 3,
        env: { HOSTS: 'other-db-0.x,other-db-1.x,$(ZK)-0.zk,$(ZK)-1.zk' },
      },
      scale(1),
      'MajorityRemoved! ShardRemoved!',
    ],
    [
      'an image with a quorum',
      {
        claims: { data: ['/data', '/datalog'] },
        replicas: 3,
        image: 'zookeeper:3',
      },
      scale(1),
      'MajorityRemoved!',
    ],
    [
      'an unknown app with scratch space',
      { replicas: 3, emptyDirs: { tmp: '/tmp' } },
      scale(1),
      'MajorityRemoved! ShardRemoved!',
    ],
    [
      'independent peers',
      { replicas: 3, env: PEERS, image: 'prom/alertmanager' },
      scale(1),
      '',
    ],
    [
      'two voters at a time',
      {
        replicas: 3,
        env: PEERS,
        spec: { updateStrategy: { rollingUpdate: { maxUnavailable: 2 } } },
      },
      RESTART,
      'MajorityRemoved!',
    ],
    [
      'no probe',
      { replicas: 3, container: NO_PROBE },
      RESTART,
      'UnpacedRollout!',
    ],
    [
      "only an exporter's probe",
      {
        replicas: 3,
        container: NO_PROBE,
        sidecars: [{ name: 'metrics', readinessProbe: {} }],
      },
      RESTART,
      'UnpacedRollout!',
    ],
    [
      'minReadySeconds',
      { replicas: 3, container: NO_PROBE, spec: { minReadySeconds: 60 } },
      RESTART,
      '',
    ],
    [
      'server-side apply',
      { metadata: { managedFields: [owning('kubectl', 'Apply', 'replicas')] } },
      scale(2),
      'FieldManaged!',
    ],
    [
      'a second scale',
      {
        metadata: {
          managedFields: [
            owning('kubectl', 'Apply', 'template'),
            owning('stateful-apps', 'Update', 'replicas'),
          ],
        },
      },
      scale(2),
      'FieldManaged!',
    ],
    [
      'a created app',
      {
        metadata: {
          managedFields: [
            owning('stateful-apps', 'Apply', 'replicas', 'template'),
          ],
        },
      },
      scale(2),
      '',
    ],
    [
      'Helm',
      { metadata: { annotations: { 'meta.helm.sh/release-name': 'db' } } },
      scale(2),
      'FieldManaged!',
    ],
    [
      'an unreadable autoscaler',
      {
        metadata: {
          managedFields: [
            owning('kube-controller-manager', 'Update', 'replicas'),
          ],
        },
      },
      scale(2),
      'Autoscaled!',
    ],
    [
      'seeds',
      { replicas: 4, env: { SEEDS: 'db-0.db,db-1.db' } },
      scale(2),
      'MajorityRemoved! ShardRemoved!',
    ],
    [
      'Galera',
      { replicas: 3, image: 'mariadb', container: { args: ['--wsrep-on=ON'] } },
      scale(1),
      'MajorityRemoved!',
    ],
    [
      'a Redis that may be a cluster',
      { replicas: 6, image: 'redis' },
      scale(2),
      'MajorityRemoved! ShardRemoved!',
    ],
    [
      'peers with a known sidecar',
      {
        replicas: 3,
        env: PEERS,
        sidecars: [{ name: 'p', image: 'prometheus' }],
      },
      scale(1),
      'MajorityRemoved! ShardRemoved!',
    ],
    [
      'a replica outside the peer list',
      { replicas: 3, env: PEERS, others: CLIENTS },
      scale(4),
      '',
    ],
    [
      'two first replicas',
      { replicas: 0, others: CLIENTS },
      scale(2),
      'EmptyReplica!',
    ],
  ])('follow from %s', (_, shape, request, codes) => {
    expect(risksIn(chartApp(shape), request)).toBe(codes);
  });

  it('name the autoscaler', () => {
    const inputs = {
      ...chartApp(),
      autoscalers: [{ name: 'load', minReplicas: 1, maxReplicas: 2 }],
    };
    expect(planRepair(inputs, scale(3)).risks[0].sentence).toMatch(
      /HorizontalPodAutoscaler load .* will revert/,
    );
  });

  it('count the replicas that are down', () => {
    const inputs = chartApp({ replicas: 3, env: PEERS, spec: ON_DELETE });
    makeUnready(inputs, 1);
    expect(risksIn(inputs, { repair: 'restart-pod', ordinal: 0 })).toBe(
      'MajorityRemoved!',
    );
    expect(risksIn(inputs, { repair: 'restart-pod', ordinal: 1 })).toBe('');
    expect(risksIn(inputs, RESTART)).toBe('');
  });

  it.each([0, 2])(
    'hold step %d of a restart if another voter has failed since the approval',
    step => {
      const inputs = chartApp({ replicas: 3, env: PEERS, spec: ON_DELETE });
      const run = approvedRun(planRepair(inputs, RESTART), {
        request: RESTART,
        setUid: 'db',
      });
      run.steps.fill(
        {
          startedAt: inputs.now,
          endedAt: inputs.now,
          outcome: 'done',
          notes: [],
        },
        0,
        step,
      );
      makeUnready(inputs, 0);
      expect(nextMove(run, inputs)).toMatchObject({
        move: 'wait',
        why: expect.stringContaining('Only 1 of 3'),
      });
    },
  );

  it('follow the order of a rollout, as its forecast does', () => {
    for (const [unready, codes, outcome] of [
      [2, '', 'interrupted'],
      [0, 'MajorityRemoved!', 'at-risk'],
    ]) {
      const inputs = chartApp({ replicas: 3, env: PEERS });
      makeUnready(inputs, unready);
      expect(risksIn(inputs, RESTART)).toBe(codes);
      expect(forecast(inputs, { type: 'roll-out' }).outcome).toBe(outcome);
    }
  });

  it('do not cover clearing every copy at once', () => {
    const inputs = chartApp({
      replicas: 3,
      image: 'redis',
      env: PEERS,
      spec: ON_DELETE,
      claims: {},
      emptyDirs: { data: '/data' },
    });
    makeUnready(inputs, 0, 1, 2);
    expect(refusalOf(planRepair(inputs, RESTART))).toMatch(/is lost/);
  });

  it('do not hold a restart for the pods that it has replaced already', () => {
    const shape = { replicas: 3, container: NO_PROBE, spec: ON_DELETE };
    const before = chartApp(shape);
    makeUnready(before, 1, 2);
    const run = approvedRun(planRepair(before, RESTART), {
      request: RESTART,
      setUid: 'db',
    });
    expect(run.plan.risks).toBeUndefined();
    const after = chartApp(shape);
    const { now } = after;
    run.steps.fill(
      { startedAt: now, endedAt: now, outcome: 'done', notes: [] },
      0,
      2,
    );
    expect(risksIn(after, RESTART)).toBe('UnpacedRollout!');
    expect(nextMove(run, after)).toEqual({ move: 'do', step: 2 });
  });

  it('hold a running restart if the template changes after the approval', () => {
    const inputs = chartApp({ replicas: 2, spec: ON_DELETE });
    const run = approvedRun(planRepair(inputs, RESTART), {
      request: RESTART,
      setUid: 'db',
    });
    run.steps.fill(
      {
        startedAt: inputs.now,
        endedAt: inputs.now,
        outcome: 'done',
        notes: [],
      },
      0,
      2,
    );
    expect(nextMove(run, inputs)).toEqual({ move: 'do', step: 2 });
    inputs.statefulSet.status.updateRevision = 'db-b';
    expect(nextMove(run, inputs)).toMatchObject({
      move: 'wait',
      why: expect.stringContaining('pending revision db-b'),
    });
  });

  it.each([
    [false, undefined, true],
    [false, [], true],
    [true, undefined, false],
    [true, ['Autoscaled'], false],
    [true, ['VoterNotRemoved'], true],
  ])(
    'with isRequired %s and acceptsRisks %j allow an approval: %s',
    (isRequired, acceptsRisks, isAllowed) => {
      const risks = [{ code: 'VoterNotRemoved', sentence: '', isRequired }];
      expect(
        !whyNoConsent(
          'db',
          { risks },
          { name: 'db', acceptsLoss: true, acceptsRisks },
        ),
      ).toBe(isAllowed);
    },
  );
});

it.each([
  [
    { emptyDirs: { tmp: '/tmp', logs: '/logs' } },
    RESTART,
    /down until.*emptyDirs tmp and logs are cleared \(probably/,
  ],
  [{ claims: {} }, RESTART, /in its container are lost/],
  [{}, scale(0), /down until you scale it up/],
  [{ image: 'hashicorp/vault' }, RESTART, /starts sealed/],
])('notes what %j and %j cause', (shape, request, text) => {
  expect(planRepair(chartApp(shape), request).notes.join(' ')).toMatch(text);
});

describe('a changed gossip key', () => {
  const REFRESH = { repair: 'refresh-volume', ordinal: 1 };
  function consul(gossipKey, isChanged = true) {
    const inputs = loadFixture('consul-persistent-healthy');
    const { app, status } = inputs.statefulSet;
    app.settings.push({ name: 'encrypt', value: 'set', source: 'args' });
    const secret = {
      kind: 'Secret',
      name: 'gossip',
      state: 'present',
      changedAt: isChanged ? inputs.now : '2020-01-01T00:00:00Z',
    };
    return {
      ...inputs,
      podStart: {
        revision: status.updateRevision,
        objects: [secret],
        gossipKey,
      },
    };
  }

  it('refuses only the plans that start an empty server', () => {
    for (const request of [REFRESH, scale(5)])
      expect(refusalOf(planRepair(consul('differs'), request))).toMatch(
        /not the primary key/,
      );
    expect(risksIn(consul('differs'), RESTART)).toBe('');
  });

  it('is a risk if it cannot be compared and its Secret has changed', () => {
    expect(risksIn(consul(undefined), REFRESH)).toBe('GossipKeyUnverified!');
    expect(risksIn(consul(undefined, false), REFRESH)).toBe('');
    expect(risksIn(consul('matches'), REFRESH)).toBe('');
  });
});
