import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import {
  nextMove,
  planRepair,
  withOperation,
} from '@stateful-apps/engine/operations';
import { assessWithClock } from '@stateful-apps/engine/status';
import { loadFixture, withSnapshots } from '@stateful-apps/engine/testUtils';
import { approvedRun } from '../../__testUtils__/approvedRun';
import { FakeStorage } from '../../__testUtils__/FakeStorage';
import { KillableProcess } from '../../__testUtils__/KillableProcess';
import { RepairHarness } from '../../__testUtils__/RepairHarness';

jest.setTimeout(200_000);

const CLAIMS = 'persistentvolumeclaims';
const VOLUMES = 'persistentvolumes';
const [STAGE, RESERVE, SWAP, SETTLE] = [0, 1, 2, 3];
const UNCHANGED = ['www-web-0 current', 'www-web-1 current'];
const WITHOUT_SECOND = [
  'www-web-0 saved',
  'www-web-0-replaced current',
  'www-web-1 saved',
];
const RESTORED = [...WITHOUT_SECOND, 'www-web-1-replaced current'];

const fresh = () => withSnapshots(loadFixture('web-two-identities'));
const inputs = fresh();
let rig;
let cluster;
let id;

beforeAll(async () => {
  rig = await RepairHarness.open(inputs);
});
afterAll(() => rig.close());

async function approve(damage = () => {}, repair = 'restore-volumes') {
  Object.assign(inputs, fresh());
  damage();
  rig.reset();
  cluster = new FakeStorage(inputs);
  rig.gateway = cluster;
  const request = { repair, snapshot: 'first' };
  const plan = planRepair(inputs, request);
  expect(plan.guards.filter(it => it.outcome !== 'pass')).toEqual([]);
  // The in-memory cluster starts no pods to wait for.
  plan.steps = plan.steps.filter(it => it.action.type !== 'await');
  ({ id } = await rig.journal.add(approvedRun(inputs, { plan, request })));
}

/** Runs to the end. `meddle` acts just before a step's first attempt. */
async function finish(step = -1, meddle = () => {}, isCancelled = _ => false) {
  const backend = rig.start({
    decide: (run, ...rest) => {
      const move = nextMove({ ...run, isCancelled: isCancelled(run) }, ...rest);
      if (move.step === step && !run.steps[step].startedAt) meddle();
      return move;
    },
  });
  const run = await rig.ended(id);
  await rig.stop(backend);
  return run;
}

/** Each volume's PVC and data, followed by anything that a restore must not leave behind. */
function contents() {
  cluster.reconcile();
  return [
    ...cluster
      .all(VOLUMES)
      .map(({ spec, status, data }) =>
        `${spec.claimRef.name.replace(/-v\w+$/, '')} ${data} ${status.phase} ${spec.persistentVolumeReclaimPolicy}`.replace(
          ' Bound Delete',
          '',
        ),
      )
      .sort(),
    ...cluster.all(CLAIMS).flatMap(it => it.metadata.finalizers ?? []),
    ...cluster
      .all('pods')
      .flatMap(it => (it.metadata.labels ? it.metadata.name : [])),
  ];
}
const second = () => inputs.claims.find(it => it.name === 'www-web-1');
const volumeWith = data => cluster.all(VOLUMES).find(it => it.data === data);
const hasStoppedPods = () =>
  cluster.changes.some(it => /^delete pods web/.test(it));
function loseSecondAtZero() {
  inputs.statefulSet.replicas = 0;
  Object.assign(inputs, {
    pods: [],
    claims: inputs.claims.filter(it => it !== second()),
  });
}
function refuse(method, matches) {
  const set = cluster.get('statefulsets', 'web');
  set.spec = { ...set.spec, template: { spec: { containers: [] } } };
  const error = { reason: 'forbidden', message: 'A rule denied the request.' };
  cluster.dryRun = async (_, write) =>
    method === `${write.verb}Object` && matches(write) ? { error } : {};
  const original = cluster[method].bind(cluster);
  cluster[method] = async (ref, ...rest) => {
    if (matches(ref)) throw new GatewayError('forbidden', 'denied by a rule');
    return original(ref, ...rest);
  };
}

/** The set lacks the second replica, which copies the first. */
function addSecondSinceSet() {
  inputs.snapshots.items = inputs.snapshots.items.filter(
    it => it.claim !== 'www-web-1',
  );
  inputs.statefulSet.workload = { replication: 'primary' };
}

describe.each([
  ['bound', () => {}, RESTORED],
  [
    'not in the set',
    addSecondSinceSet,
    [...RESTORED.slice(0, 2), 'www-web-1-replaced current'],
  ],
  ['missing', loseSecondAtZero, WITHOUT_SECOND],
  [
    'lost',
    () => Object.assign(second(), { phase: 'Lost', volumeName: 'gone' }),
    WITHOUT_SECOND,
  ],
  [
    'pending',
    () => Object.assign(second(), { phase: 'Pending', volumeName: undefined }),
    WITHOUT_SECOND,
  ],
])('with a PVC that is %s', (_, damage, restored) => {
  it('restores every volume, also if the backend dies on the way', async () => {
    const hasEnded = () => rig.hasEnded(id);
    for (let call = 10, hasDied = true; hasDied; call += 17) {
      await approve(damage);
      const life = new KillableProcess(call);
      const backend = rig.start({ life, decide: nextMove });
      await rig.until(async () => life.isOver || (await hasEnded()));
      hasDied = life.isOver;
      if (!hasDied) await rig.stop(backend);
      expect((await finish()).why).toMatch(/^Restored PVC/);
      expect(contents()).toEqual(restored);
      expect(cluster.all('pods')).toEqual([]);
    }
  });

  it.each([STAGE, RESERVE, SWAP])(
    'leaves no trace if cancelled in the step with index %d',
    async step => {
      await approve(damage);
      const before = contents();
      cluster.isCopied = step !== STAGE;
      const { state } = await finish(undefined, undefined, run =>
        Boolean(run.steps[step].startedAt),
      );
      expect([state, contents()]).toEqual(
        step < SWAP ? ['stopped', before] : ['done', restored],
      );
    },
  );
});

it.each([
  [3600, 600, 600],
  [30, 600, undefined],
  [3600, undefined, undefined],
])(
  'deletes a pod with a hook and %d s, under the limit %s, with the period %s',
  async (seconds, limit, expected) => {
    await approve(() => {
      // A plan without the limit is also what earlier releases stored.
      inputs.pods[0].containers[0].hasPreStop = Boolean(limit);
      inputs.pods[0].terminationGracePeriodSeconds = 3600;
    });
    for (const name of ['web-0', 'web-1'])
      cluster.get('pods', name).spec.terminationGracePeriodSeconds = seconds;
    cluster.get('pods', 'web-0').spec.containers[0].lifecycle = { preStop: {} };
    const deletions = jest.spyOn(cluster, 'deleteObject');
    await finish();
    expect(
      deletions.mock.calls.flatMap(([{ name }, { gracePeriodSeconds }]) =>
        /^web-\d$/.test(name) ? [gracePeriodSeconds] : [],
      ),
    ).toEqual([expected, undefined]);
    expect(contents()).toEqual(RESTORED);
  },
);

it('stops no replica until the new volumes are mounted', async () => {
  await approve();
  cluster.isCopied = false;
  const { steps } = await finish(
    undefined,
    undefined,
    () => rig.clock.elapsed() > 60_000,
  );
  expect(steps[STAGE].notes.at(-1).text).toContain('has not mounted');
  expect(hasStoppedPods()).toBe(false);
});

it('places the volumes itself if it may create no pod', async () => {
  await approve(loseSecondAtZero);
  refuse('createObject', it => it.resource === 'pods');
  let nodes;
  const { steps } = await finish(RESERVE, () => {
    nodes = cluster
      .all(CLAIMS)
      .flatMap(it => Object.values(it.metadata.annotations ?? {}));
  });
  expect(nodes).toHaveLength(2);
  expect(steps[STAGE].notes[0].text).toMatch(/not mounted beforehand.*denied/);
  expect(contents()).toEqual(WITHOUT_SECOND);
});

it('stops at once without a pod and without a node', async () => {
  await approve(() => {
    loseSecondAtZero();
    inputs.nodes = [];
  });
  refuse('createObject', it => it.resource === 'pods');
  expect((await finish()).why).toContain('No node fits web-0');
  expect(contents()).toEqual(['www-web-0 current']);
});

it('force-deletes a pod whose host is confirmed off', async () => {
  await approve(() => {
    const node = inputs.nodes.find(it => it.name === inputs.pods[0].nodeName);
    node.ready = 'Unknown';
    inputs.statefulSet.annotations = {
      'stateful-apps.io/machines-off': `${node.name}@${node.readySince} by anna`,
    };
  });
  cluster.get('pods', inputs.pods[0].name).isUnreachable = true;
  await finish();
  expect(contents()).toEqual(RESTORED);
});

it('reapplies the attributes class', async () => {
  await approve(() => {
    for (const it of inputs.persistentVolumes)
      it.volumeAttributesClassName = 'fast';
  });
  await finish();
  expect(cluster.get(CLAIMS, 'www-web-0').spec.volumeAttributesClassName).toBe(
    'fast',
  );
});

it.each([
  [
    'an old volume is no longer retained',
    SWAP,
    () => (volumeWith('current').spec.persistentVolumeReclaimPolicy = 'Delete'),
  ],
  [
    'a new volume is gone',
    SWAP,
    () => cluster.remove(VOLUMES, volumeWith('saved').metadata.name),
  ],
  [
    'the StatefulSet is another',
    SWAP,
    () => (cluster.get('statefulsets', 'web').metadata.uid = 'other'),
  ],
  [
    'a rule protects the pods',
    RESERVE,
    () => refuse('deleteObject', it => it.name === 'web-1'),
  ],
  [
    'a rule forbids the PVC of the old volume',
    RESERVE,
    () => refuse('createObject', it => it.name.includes('replaced')),
  ],
])('deletes no PVC and no pod if %s', async (_, step, meddle) => {
  await approve();
  expect((await finish(step, meddle)).state).toBe('stopped');
  expect([contents(), hasStoppedPods()]).toEqual([UNCHANGED, false]);
});

it('is not done if a missing PVC has come back empty', async () => {
  await approve(loseSecondAtZero);
  const { state } = await finish(SWAP, () => {
    cluster.add(CLAIMS, 'www-web-1', { spec: {} });
    cluster.provision(cluster.get(CLAIMS, 'www-web-1'), 'empty');
  });
  expect([state, contents()]).toEqual([
    'stopped',
    ['www-web-0 current', 'www-web-1 empty'],
  ]);
});

it('binds a waiting PVC only after the other pods have stopped, and settles those if it came back empty', async () => {
  await approve(() => {
    Object.assign(second(), { phase: 'Pending', volumeName: undefined });
    inputs.pods = inputs.pods.filter(it => it.name === 'web-0');
  });
  refuse('deleteObject', ({ name }) => {
    if (
      name === 'web-0' &&
      cluster.get(CLAIMS, 'www-web-0').metadata.deletionTimestamp
    )
      cluster.provision(cluster.get(CLAIMS, 'www-web-1'), 'empty');
    return false;
  });
  expect((await finish()).why).toContain(
    'www-web-1 did not get the restored volume',
  );
  expect(contents()).toEqual([
    ...WITHOUT_SECOND.slice(0, 2),
    'www-web-1 empty',
  ]);
});

it('binds the PVC that a sync creates midway', async () => {
  await approve();
  await finish(SETTLE, () => cluster.add(CLAIMS, 'www-web-1', { spec: {} }));
  expect(contents()).toEqual(RESTORED);
});

it('reserves the old volume of a PVC that is deleted during a rollback', async () => {
  await approve();
  const { state, why } = await finish(
    SETTLE,
    () =>
      (cluster.get(CLAIMS, 'www-web-1').metadata.deletionTimestamp =
        inputs.now),
    run => Boolean(run.steps[RESERVE].outcome),
  );
  expect([state, why]).toEqual([
    'needs-person',
    expect.stringContaining('Rescue the data'),
  ]);
  expect(contents()).toEqual([
    'www-web-0 current',
    expect.stringMatching(/^www-web-1 current \w+ Retain/),
  ]);
});

it('deletes only the snapshots that the plan saw', async () => {
  await approve(undefined, 'delete-snapshot');
  cluster.add('volumesnapshots', 'www-web-0-first', {});
  cluster.add('volumesnapshots', 'www-web-1-first', {}, 'newer');
  expect((await finish()).state).toBe('done');
  expect(cluster.all('volumesnapshots')).toMatchObject([
    { metadata: { uid: 'newer' } },
  ]);
});

it('shows a rejected rollback in the status, and finishes it once the rule is lifted', async () => {
  await approve();
  const remove = cluster.deleteObject.bind(cluster);
  cluster.deleteObject = async (ref, options) => {
    if (ref.resource === CLAIMS)
      throw new GatewayError('invalid', 'PVCs must be kept');
    return remove(ref, options);
  };
  const backend = rig.start({
    decide: (run, ...rest) =>
      nextMove({ ...run, isCancelled: !!run.steps[STAGE].outcome }, ...rest),
  });
  let latest;
  await rig.until(async () => {
    latest = await rig.journal.find(inputs.ref, id);
    return latest.steps[SETTLE].notes.length > 0;
  });
  const now = new Date(
    Date.parse(latest.steps[SETTLE].startedAt) + 10_000,
  ).toISOString();
  expect(
    withOperation(assessWithClock({ ...inputs, now }, 1), { latest }).verdict,
  ).toMatchObject({
    reason: 'OperationStalled',
    sentence: expect.stringContaining(
      'The rollback is blocked: PVCs must be kept.',
    ),
  });
  cluster.deleteObject = remove;
  expect((await rig.ended(id)).state).toBe('stopped');
  await rig.stop(backend);
  expect(contents()).toEqual(UNCHANGED);
});

it.each([
  ['Pending', 1, false],
  ['Pending', 0, true],
  ['Running', 1, true],
])(
  'a new %s pod on node %i, with its volume on node 0, stays: %s',
  async (phase, node, stays) => {
    await approve();
    const run = await finish(SETTLE, () => {
      const matchExpressions = [
        {
          key: 'kubernetes.io/hostname',
          operator: 'In',
          values: [inputs.nodes[0].name],
        },
      ];
      for (const { spec } of cluster.all(VOLUMES))
        spec.nodeAffinity = {
          required: { nodeSelectorTerms: [{ matchExpressions }] },
        };
      cluster.add('pods', 'web-1', {
        spec: { nodeName: inputs.nodes[node].name },
        status: { phase },
      });
    });
    expect(run.state).toBe('done');
    expect(contents()).toEqual(RESTORED);
    expect(cluster.get('pods', 'web-1') !== undefined).toBe(stays);
  },
);
