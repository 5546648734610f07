import { loadFixture } from '../../../__fixtures__';
import {
  makeUnready,
  NO_PROBE,
  ON_DELETE,
  PEERS,
  refusalOf,
} from '../../../__testUtils__/chartApp';
import {
  budgets,
  confirmPause,
  managedApp,
} from '../../__testUtils__/managedApp';
import { planRepair } from '../../plan/planRepair';

const restart = app => planRepair(app, { repair: 'restart' });
const turnsOf = plan =>
  plan.steps.flatMap(
    ({ action }) => action.pods?.map(it => it.pod).join() ?? [],
  );
const ORDERED = { podManagementPolicy: 'OrderedReady' };
const rolling = rollingUpdate => ({
  spec: { updateStrategy: { type: 'RollingUpdate', rollingUpdate } },
});

it.each(['none', 'helm'])('leaves a restart to Kubernetes under %s', source => {
  expect(restart(managedApp(source)).steps[0].action.type).toBe('change-set');
});

describe.each(['flux', 'argo', 'operator'])('a restart under %s', source => {
  it('only evicts the pods, highest ordinal first', () => {
    const plan = restart(managedApp(source, { others: budgets(1) }));
    expect(plan.steps.map(it => it.action)).toEqual(
      ['db-2', 'db-1', 'db-0'].flatMap(pod => [
        { type: 'delete-pods', pods: [{ pod, podUid: pod }], evict: true },
        { type: 'await', until: 'ready' },
      ]),
    );
    expect(plan.steps[0].commands[0]).toContain('/eviction');
    expect(plan.steps[1].commands).toHaveLength(1);
    expect([plan.risks, plan.followUp]).toEqual([undefined, undefined]);
  });

  it.each([{}, ON_DELETE])('checks each of several PDBs, with %j', spec => {
    const under = (...allowed) =>
      managedApp(source, { spec, others: budgets(...allowed) });
    const [{ action, commands }] = restart(under(1, 1)).steps;
    expect(action).not.toHaveProperty('evict');
    expect(commands[0]).toMatch(
      /get pdb pdb-0 .* && .*get pdb pdb-1 .* && .*delete pod db-2$/,
    );
    expect(refusalOf(restart(under(1, 0)))).toContain('pdb-1 allows 0');
  });

  it.each([1, 3])('is refused by partition %i', partition => {
    for (const each of ['none', source])
      expect(
        refusalOf(restart(managedApp(each, rolling({ partition })))),
      ).toMatch(/^Partition .* restart single pods/);
  });

  it('is refused during a rollout, and asks for no pause', () => {
    const app = managedApp(source);
    app.pods[0].revision = 'old';
    makeUnready(app, 1);
    expect(refusalOf(restart(app))).toMatch(/^Rollout/);
  });
});

it('prints the wait for minReadySeconds', () => {
  const app = managedApp('flux', { spec: { minReadySeconds: 40 } });
  expect(restart(app).steps[1].commands.at(-1)).toBe('sleep 40');
  const consul = loadFixture('consul-persistent-healthy');
  consul.statefulSet.minReadySeconds = 1;
  expect(restart(consul).steps.at(-1).commands.at(-1)).toContain('list-peers');
});

it('refuses several PDBs before it borrows the update strategy', () => {
  const app = managedApp('flux', {
    ...rolling({ partition: 3 }),
    others: budgets(1, 1),
  });
  app.statefulSet.fieldManagers = { strategy: 'plugin' };
  expect(refusalOf(restart(app))).toContain('Keep only one');
});

it('bypasses no eviction without a source', () => {
  const app = managedApp('none', { spec: ON_DELETE, others: budgets(1, 1) });
  expect(refusalOf(restart(app))).toContain('Keep only one');
});

it.each([
  ['unready', app => makeUnready(app, 2)],
  ['missing', app => app.pods.pop()],
  ['terminating', app => (app.pods[2].deletionTimestamp = app.now)],
])('requires the pause of an operator while a pod is %s', (_, harm) => {
  const [app, synced] = ['operator', 'flux'].map(it => managedApp(it));
  [app, synced].forEach(harm);
  expect(restart(synced).guards[0].outcome).toBe('pass');
  expect(restart(app).guards[0]).toMatchObject({
    outcome: 'fail',
    sentence: expect.stringMatching(/^db-2 is not ready/),
    command: expect.stringContaining('source-paused'),
  });
  confirmPause(app);
  expect(restart(app).guards[0].outcome).toBe('pass');
});

it.each([
  ['flux', {}, ['db-0', 'db-1', 'db-2']],
  ['operator', ON_DELETE, ['db-0', 'db-1', 'db-2']],
  ['flux', ON_DELETE, ['db-0,db-1', 'db-2']],
])('stops unready pods first under %s with %j', (source, spec, turns) => {
  const app = managedApp(source, { spec });
  makeUnready(app, 0, 1);
  const plan = restart(app);
  expect(turnsOf(plan)).toEqual(turns);
  expect(plan.why.includes('together')).toBe(turns.length === 2);
});

it.each([
  [ON_DELETE, {}],
  [{}, { role: 'primary' }],
])(
  'restarts crashing pods in order under an operator, with %j and %j',
  (spec, labels) => {
    const app = managedApp('operator', { spec: { ...ORDERED, ...spec } });
    app.pods[0].labels = { ...app.pods[0].labels, ...labels };
    makeUnready(app, 1, 2);
    for (const { containers } of app.pods.slice(1))
      Object.assign(containers[0], {
        ready: false,
        state: 'waiting',
        reason: 'CrashLoopBackOff',
        restarts: 9,
      });
    expect(turnsOf(restart(app))).toEqual(['db-1', 'db-2', 'db-0']);
  },
);

describe('a source adds no refusal and no required risk', () => {
  const required = plan =>
    (plan.risks ?? []).flatMap(it => (it.isRequired ? it.code : []));

  it('except where it brings a majority back before it stops it', () => {
    const app = managedApp('operator', { replicas: 2, env: PEERS });
    expect(restart(app).refusedBy).toBeUndefined();
    makeUnready(app, 0);
    confirmPause(app);
    expect(restart(app).refusedBy).toBeUndefined();
    expect(required(restart(app))).toEqual(['MajorityRemoved']);
  });

  it.each([
    {},
    { replicas: 1 },
    { env: PEERS },
    { replicas: 5, image: 'zookeeper' },
    { container: NO_PROBE },
    { claims: {}, emptyDirs: { data: '/data' } },
    { claims: {}, emptyDirs: { data: '/data' }, image: 'zookeeper' },
    { claims: {}, image: 'postgres' },
    { image: 'nginx' },
    { others: budgets(1, 1) },
    rolling({ maxUnavailable: 2 }),
  ])('to %j', shape => {
    const added = [];
    for (const spec of [{}, ORDERED, ON_DELETE, { ...ORDERED, ...ON_DELETE }])
      for (const unready of [[], [0], [2], [1, 2], [0, 1, 2]]) {
        const [plain, managed] = ['none', 'operator'].map(source => {
          const app = managedApp(source, {
            ...shape,
            spec: { ...shape.spec, ...spec },
          });
          makeUnready(app, ...unready.filter(it => app.pods[it]));
          confirmPause(app);
          return restart(app);
        });
        const obstacle =
          refusalOf(managed) ||
          required(managed).find(it => !required(plain).includes(it));
        if (!plain.refusedBy && obstacle)
          added.push(JSON.stringify([spec, unready, obstacle]));
      }
    expect(added).toEqual([]);
  });
});

it.each([
  ['unready', app => makeUnready(app, 2)],
  ['outdated', app => (app.pods[2].revision = 'old')],
])('warns of an operator under OnDelete while a pod is %s', (_, harm) => {
  const app = managedApp('operator', { spec: ON_DELETE });
  expect(restart(app).why).not.toContain('operator');
  harm(app);
  expect(restart(app).refusedBy).toBeUndefined();
  expect(restart(app).why).toContain('may be replacing pods too');
  confirmPause(app);
  expect(restart(app).why).not.toContain('operator');
});
