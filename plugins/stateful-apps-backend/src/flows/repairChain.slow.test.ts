import {
  RepairRequest,
  RepairRun,
  TimelineView,
} from '@stateful-apps/backstage-plugin-common';
import { DataPlace } from 'practice-cluster';
import { RepairDriver } from '../__testUtils__/RepairDriver';

// Uses real HTTP to the practice cluster, and minutes of simulated time.
jest.setTimeout(600_000);

const CANARY = 'what-nobody-else-may-read';
const KEY = '/v1/kv/before';

function told({ state, why, steps, plan }: RepairRun): string {
  const lines = steps.map(({ outcome, notes }, index) =>
    [
      `${index + 1}. ${plan.steps[index].sentence} ${outcome ?? '-'}`,
      ...notes.map(({ text }) => `   ${text}`),
    ].join('\n'),
  );
  return [`${state}: ${why}`, ...lines].join('\n');
}

describe.each<DataPlace>(['emptyDir', 'container'])(
  'a lost quorum with the data in %s',
  data => {
    let stage: RepairDriver;

    beforeEach(async () => {
      stage = await RepairDriver.start(data);
    });

    afterEach(() => stage.stop());

    it('is repaired with all earlier writes', async () => {
      const [first, ...lost] = await stage.names();
      await stage.ask(first, KEY, CANARY);
      await stage.act({ kind: 'delete-pods', pods: lost, graceSeconds: 0 });
      const run = await stage.ended(await stage.repair());
      // Every step is verified.
      expect(told(run)).toMatch(/^done: Recovered the data of /);
      const { text } = (await stage.ask(first, `${KEY}?raw`)) ?? {};
      expect(text).toBe(CANARY);
      const keys = await stage.ask(first, '/v1/kv/?keys');
      expect(JSON.parse(keys?.text ?? '')).toEqual(['before']);
      const view = await stage.until(async () => {
        const { body } = await stage.api('');
        return body.verdict?.state === 'healthy' ? body : undefined;
      });
      expect(view.verdict.state).toBe('healthy');
      expect(await stage.findSecrets(CANARY)).toEqual([]);
      const actions = await stage.until(async () => {
        const { items }: TimelineView = (await stage.api('/timeline')).body;
        const reasons = items.flatMap(it =>
          it.lane === 'action' ? [it.reason] : [],
        );
        return reasons.includes('RepairDone') ? reasons : undefined;
      });
      expect(actions).toEqual(['RepairDone', 'RepairStarted']);
    });

    it('is repaired with an unacknowledged last write that only the survivor has', async () => {
      const pods = await stage.pods();
      const led = await stage.ask(pods[0].metadata.name, '/v1/status/leader');
      const leader = pods.find(({ status }) =>
        led?.text.includes(`"${status.podIP}:`),
      );
      const survivor = leader!.metadata.name;
      const lost = (await stage.names()).filter(name => name !== survivor);
      await stage.act({ kind: 'delete-pods', pods: lost, graceSeconds: 0 });
      // The other servers have exited, and the survivor has not noticed yet.
      await stage.pass(3_000);
      const answer = await stage.ask(survivor, '/v1/kv/late', CANARY);
      expect(answer?.status).not.toBe(200);
      const run = await stage.ended(await stage.repair());
      expect(told(run)).toMatch(/^done/);
      expect(run.plan.loss!.sentence).toContain(
        'may never have been acknowledged',
      );
      const { text } = (await stage.ask(survivor, '/v1/kv/late?raw')) ?? {};
      expect(text).toBe(CANARY);
    });

    it('is repaired although the backend is killed before and after each call', async () => {
      const [first, ...lost] = await stage.names();
      await stage.ask(first, KEY, CANARY);
      await stage.act({ kind: 'delete-pods', pods: lost, graceSeconds: 0 });
      const deaths = stage.killAtEachBoundary();
      const run = await stage.ended(await stage.repair());
      expect(told(run)).toMatch(/^done/);
      const things = run.plan.steps.flatMap(({ action }, index) =>
        action && action.type !== 'await'
          ? [`${index + 1} ${action.type}`]
          : [],
      );
      expect([...deaths]).toEqual(
        things.flatMap(it => [`${it} initiated`, `${it} succeeded`]),
      );
      const { text } = (await stage.ask(first, `${KEY}?raw`)) ?? {};
      expect(text).toBe(CANARY);
    });
  },
);

it('is resumed after a backend restart, including while it waits', async () => {
  const stage = await RepairDriver.start('emptyDir');
  try {
    const [first, ...lost] = await stage.names();
    await stage.ask(first, KEY, CANARY);
    await stage.act({ kind: 'delete-pods', pods: lost, graceSeconds: 0 });
    const id = await stage.repair();
    const now = async (): Promise<RepairRun> =>
      (await stage.api(`/repairs/${id}`)).body;
    const waits = (await now()).plan.steps.flatMap(({ action }, index) =>
      action?.type === 'await' ? [index] : [],
    );
    expect(waits).toHaveLength(2);
    for (const step of [1, ...waits]) {
      // A backend that has just started does not know the app yet.
      await stage.until(async () => (await now()).steps?.[step - 1].outcome);
      await stage.restartBackend();
    }
    expect(told(await stage.ended(id))).toMatch(/^done/);
    const { text } = (await stage.ask(first, `${KEY}?raw`)) ?? {};
    expect(text).toBe(CANARY);
  } finally {
    await stage.stop();
  }
});

it('recreates a PVC whose volume is gone, and resyncs its data', async () => {
  const stage = await RepairDriver.start('claim');
  try {
    const { store } = stage.world;
    const [first, second] = await stage.names();
    await stage.ask(first, KEY, CANARY);
    const claimOf = () =>
      store.get('persistentvolumeclaims', 'course', `data-${second}`);
    const lost = claimOf()!;
    const { volumeName } = lost.spec;
    store.delete('persistentvolumes', undefined, volumeName);
    store.update('persistentvolumes', undefined, volumeName, draft => {
      draft.metadata.finalizers = [];
    });
    await stage.act({ kind: 'delete-pods', pods: [second] });
    const request = { repair: 'recreate-claim', ordinal: 1 } as const;
    const run = await stage.ended(await stage.repair(request));
    expect(told(run)).toMatch(/^done/);
    expect(lost.metadata.uid).not.toBe(claimOf()!.metadata.uid);
    expect(claimOf()!.status.phase).toBe('Bound');
    // A stale read uses the server's own data, whichever server is the leader.
    const { text } = (await stage.ask(second, `${KEY}?raw&stale`)) ?? {};
    expect(text).toBe(CANARY);
  } finally {
    await stage.stop();
  }
});

it('restarts, scales and rolls back a non-Consul app, and keeps its PVCs', async () => {
  const stage = await RepairDriver.start('claim', 'web');
  try {
    const { store } = stage.world;
    const templateNow = () =>
      store.get('statefulsets', 'course', 'web')!.spec.template;
    const claimsNow = () =>
      store
        .list('persistentvolumeclaims', 'course')
        .map(({ metadata }) => metadata.uid);
    const done = async (request: RepairRequest) => {
      const run = await stage.ended(await stage.repair(request));
      expect(told(run)).toMatch(/^done/);
    };
    const names = await stage.names();
    const [template, claims] = [templateNow(), claimsNow()];
    const uids = (await stage.pods()).map(({ metadata }) => metadata.uid);

    await done({ repair: 'restart' });
    expect(templateNow().metadata.annotations).toEqual({
      'kubectl.kubernetes.io/restartedAt': expect.any(String),
    });
    for (const { metadata } of await stage.pods()) {
      expect(uids).not.toContain(metadata.uid);
    }
    await done({ repair: 'scale', replicas: 3 });
    expect(await stage.names()).toEqual([...names, 'web-2']);
    await done({ repair: 'roll-back' });
    expect(templateNow()).toEqual(template);
    expect(claimsNow()).toEqual(expect.arrayContaining(claims));
  } finally {
    await stage.stop();
  }
});

describe('a healthy app', () => {
  let stage: RepairDriver;

  beforeAll(async () => {
    stage = await RepairDriver.start('emptyDir');
  });

  afterAll(() => stage.stop());

  async function uids(): Promise<Array<string | undefined>> {
    return (await stage.pods()).map(({ metadata }) => metadata.uid);
  }

  it.each<RepairRequest>([
    { repair: 'restart-pod', ordinal: 1 },
    { repair: 'restart' },
  ])('gets new pods with $repair, and keeps its data', async request => {
    const [first] = await stage.names();
    await stage.ask(first, KEY, CANARY);
    const before = await uids();
    const run = await stage.ended(await stage.repair(request));
    expect(told(run)).toMatch(/^done/);
    const after = await uids();
    const kept = before.filter(uid => after.includes(uid));
    expect(kept).toHaveLength(request.repair === 'restart' ? 0 : 2);
    const { text } = (await stage.ask(first, `${KEY}?raw`)) ?? {};
    expect(text).toBe(CANARY);
  });

  it('gets its previous pod template with roll-back', async () => {
    const templateOf = async () =>
      stage.world.store.get('statefulsets', 'course', stage.set)?.spec.template;
    const before = await templateOf();
    const annotations = { note: 'a change that nobody wants' };
    const patch = { spec: { template: { metadata: { annotations } } } };
    await stage.act({ kind: 'patch-set', patch });
    expect(await templateOf()).not.toEqual(before);
    const id = await stage.repair({ repair: 'roll-back' });
    // Kubernetes' own rollout has already stopped a pod.
    stage.statuses.hasFault = true;
    const run = await stage.ended(id);
    expect(told(run)).toMatch(/^done/);
    expect(await templateOf()).toEqual(before);
  });

  it('loses a broken pod that blocks a rollout with free-rollout', async () => {
    const imagesOf = async () =>
      (await stage.pods()).map(({ spec }) => spec.containers[0].image);
    const before = await imagesOf();
    const change = (image: string) => {
      const containers = [{ name: 'consul', image }];
      const patch = { spec: { template: { spec: { containers } } } };
      return stage.act({ kind: 'patch-set', patch });
    };
    await change('hashicorp/consul:none');
    await stage.until(async () =>
      (await stage.pods()).find(
        ({ status }) =>
          status.containerStatuses?.[0].state.waiting?.reason ===
          'ImagePullBackOff',
      ),
    );
    await change(before[0]);
    await stage.pass(60_000);
    expect(await imagesOf()).toContain('hashicorp/consul:none');
    const request = { repair: 'free-rollout' } as const;
    const run = await stage.ended(await stage.repair(request));
    expect(told(run)).toMatch(/^done/);
    expect(await imagesOf()).toEqual(before);
  });

  it('loses a failed client with force-leave', async () => {
    const member = 'consul-client';
    const [{ metadata, status }] = await stage.pods();
    const gossip = async () => {
      const answer = await stage.ask(metadata.name, '/v1/agent/members');
      const members: Array<{ Name: string; Status: number }> = JSON.parse(
        answer?.text ?? '[]',
      );
      return members.find(({ Name }) => Name === member)?.Status;
    };
    const isCalled = (word: number) =>
      stage.until(async () => ((await gossip()) === word ? true : undefined));
    const [alive, left, failed] = [1, 3, 4];
    await stage.during(
      stage.type(
        `kubectl -n course run ${member} --image=hashicorp/consul:1.22 --restart=Never -- consul agent -data-dir=/consul/data -retry-join=${status.podIP} '-hcl=leave_on_terminate = false'`,
      ),
    );
    await isCalled(alive);
    await stage.act({ kind: 'delete-pods', pods: [member], graceSeconds: 0 });
    await isCalled(failed);
    const request = { repair: 'force-leave', member } as const;
    const run = await stage.ended(await stage.repair(request));
    expect(told(run)).toMatch(/^done/);
    expect(await gossip()).toBe(left);
  });

  it('replaces a pod on a lost node with release-pod', async () => {
    const find = async () => (await stage.pods())[2];
    const held = await find();
    const node = held.spec.nodeName;
    await stage.act({ kind: 'node', node, verb: 'power-cut' });
    await stage.until(async () => (await find()).metadata.deletionTimestamp);
    const request = { repair: 'release-pod', ordinal: 2 } as const;
    await stage.confirmHostOff(request);
    stage.slowDownUntilGone([held]);
    const id = await stage.repair(request);
    const isAnother = async () =>
      (await find())?.metadata.uid !== held.metadata.uid || undefined;
    await stage.until(isAnother);
    // Another host replaces the lost one.
    await stage.act({ kind: 'node', node, verb: 'start' });
    expect(told(await stage.ended(id))).toMatch(/^done/);
    expect((await find()).status.phase).toBe('Running');
  });
});
