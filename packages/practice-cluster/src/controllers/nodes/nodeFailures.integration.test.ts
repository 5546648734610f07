import { readyCondition } from '../../machinery/readyCondition';
import { ConsulObserver } from '../../world/testing/ConsulObserver';
import { TestCluster } from '../../world/testing/TestCluster';

const SET = 'consul-persistent';

async function prepare() {
  const cluster = new TestCluster(1).settled();
  const consul = new ConsulObserver(cluster, SET);
  const leader = (await consul.leader())!.pod;
  const follower = consul.names().find(name => name !== leader)!;
  const node = cluster.pod(follower)!.spec.nodeName;
  return { cluster, consul, leader, follower, node };
}

const nodeOf = (cluster: TestCluster, name: string) =>
  cluster.store.get('nodes', undefined, name)!;

const taints = (cluster: TestCluster, name: string): string[] =>
  (nodeOf(cluster, name).spec.taints ?? []).map(
    ({ key, effect }: any) => `${key}:${effect}`,
  );

describe('a node without power', () => {
  it('is Unknown after 20 s, then tainted, and its pods are stuck in Terminating', async () => {
    const { cluster, consul, leader, follower, node } = await prepare();
    const { uid } = cluster.pod(follower)!.metadata;
    cluster.core.machines.cutPower(node);
    const unknown = cluster.secondsUntil(
      () => readyCondition(nodeOf(cluster, node)).status === 'Unknown',
      60,
    );
    expect(unknown).toBeGreaterThan(14);
    expect(unknown).toBeLessThan(27);
    expect(readyCondition(cluster.pod(follower)!).status).toBe('False');
    expect(
      cluster.pod(follower)?.status.containerStatuses[0].state.running,
    ).toBeDefined();
    cluster.advance(3);
    expect(taints(cluster, node)).toContain(
      'node.kubernetes.io/unreachable:NoExecute',
    );
    const evicted = cluster.secondsUntil(
      () => cluster.pod(follower)?.metadata.deletionTimestamp !== undefined,
      60,
    );
    expect(evicted).toBeGreaterThan(14);
    cluster.advance(120);
    expect(cluster.pod(follower)?.metadata.uid).toBe(uid);
    expect((await consul.view(leader))?.members[follower]).toBe(3);

    cluster.deletePod(follower, { force: true });
    cluster.advance(5);
    expect(cluster.pod(follower)?.spec.nodeName).toBeUndefined();
    const failed = cluster.events('FailedScheduling');
    expect(failed[failed.length - 1].message).toContain(
      '0/3 nodes are available: 1 node(s) had untolerated taint(s)',
    );
  });

  it('comes back with its pods, their claims and their server', async () => {
    const { cluster, consul, follower, node } = await prepare();
    const { nodeId } = (await consul.view(follower))!;
    cluster.core.machines.cutPower(node);
    cluster.advance(90);
    cluster.core.machines.start(node);
    const ready = cluster.secondsUntil(
      () => readyCondition(nodeOf(cluster, node)).status === 'True',
      30,
    );
    expect(ready).toBeLessThan(6);
    const full = await consul.until(
      () => consul.isFull(),
      cluster.clock.now(),
      120,
    );
    expect(full).toBeDefined();
    expect(taints(cluster, node)).toEqual([]);
    expect((await consul.view(follower))?.nodeId).toBe(nodeId);
  });

  it('that has the leader leaves the others without one until both have missed it', async () => {
    const { cluster, consul, leader, follower } = await prepare();
    const from = cluster.clock.now();
    cluster.core.machines.cutPower(cluster.pod(leader)!.spec.nodeName);
    const old = `${cluster.pod(leader)?.status.podIP}:8300`;
    const next = await consul.until(
      async () => {
        const known = (await consul.view(follower))?.leader;
        return known !== '' && known !== old;
      },
      from,
      60,
    );
    expect(next).toBeGreaterThan(5);
    expect(next).toBeLessThan(25);
  });
});

describe('a node that will not come back', () => {
  it('that is deleted lets its pods go within a minute or so', async () => {
    const { cluster, follower, node } = await prepare();
    const { uid } = cluster.pod(follower)!.metadata;
    cluster.core.machines.cutPower(node);
    cluster.advance(60);
    cluster.store.delete('nodes', undefined, node);
    const gone = cluster.secondsUntil(
      () => cluster.pod(follower)?.metadata.uid !== uid,
      120,
    );
    expect(gone).toBeGreaterThanOrEqual(40);
    expect(gone).toBeLessThanOrEqual(61);
  });

  it('that is tainted as out of service lets its pods go at the next look', async () => {
    const { cluster, follower, node } = await prepare();
    const { uid } = cluster.pod(follower)!.metadata;
    cluster.core.machines.cutPower(node);
    cluster.advance(180);
    expect(cluster.pod(follower)?.metadata.uid).toBe(uid);
    cluster.store.update('nodes', undefined, node, ({ spec }) => {
      const key = 'node.kubernetes.io/out-of-service';
      spec.taints.push({ key, value: 'nodeshutdown', effect: 'NoExecute' });
    });
    const isReplaced = () => {
      const pod = cluster.pod(follower);
      return pod !== undefined && pod.metadata.uid !== uid;
    };
    expect(cluster.secondsUntil(isReplaced, 60)).toBeLessThanOrEqual(21);
  });
});

describe('all nodes without power', () => {
  const NODES = ['node-1', 'node-2', 'node-3'];

  it('keep their pods for as long as it takes', async () => {
    const { cluster, consul, leader } = await prepare();
    await consul.put(leader, 'course/page', 'kept');
    const uids = () => cluster.pods(SET).map(({ metadata }) => metadata.uid);
    const before = uids();
    for (const node of NODES) cluster.core.machines.cutPower(node);
    cluster.advance(300);
    for (const node of NODES) {
      expect(taints(cluster, node)).toEqual([
        'node.kubernetes.io/unreachable:NoSchedule',
      ]);
    }
    for (const node of NODES) cluster.core.machines.start(node);
    const full = await consul.until(
      () => consul.isFull(),
      cluster.clock.now(),
      120,
    );
    expect(full).toBeDefined();
    expect(uids()).toEqual(before);
    expect(await consul.get(leader, 'course/page')).toBe('kept');
  });

  it('lose them once one is back and the others are not', async () => {
    const { cluster, leader, node } = await prepare();
    for (const each of NODES) cluster.core.machines.cutPower(each);
    cluster.advance(300);
    cluster.core.machines.start(node);
    const evicted = cluster.secondsUntil(
      () => cluster.pod(leader)?.metadata.deletionTimestamp !== undefined,
      60,
    );
    // Their grace period restarts, as if they had just been lost.
    expect(evicted).toBeGreaterThan(20);
  });
});

describe('a node whose kubelet is stopped', () => {
  it('looks lost to Kubernetes while its server lives on', async () => {
    const { cluster, consul, leader, follower, node } = await prepare();
    cluster.core.machines.stop(node);
    cluster.advance(60);
    expect(readyCondition(nodeOf(cluster, node)).status).toBe('Unknown');
    expect(cluster.pod(follower)?.metadata.deletionTimestamp).toBeDefined();
    const view = await consul.view(leader);
    expect(Object.values(view!.members)).toEqual([1, 1, 1]);
    expect(view?.voters).toBe(3);
    expect((await consul.view(follower))?.leader).not.toBe('');
    expect(() => cluster.log(follower)).toThrow('connection refused');
    cluster.core.machines.start(node);
    cluster.advance(60);
    expect(readyCondition(nodeOf(cluster, node)).status).toBe('True');
    expect(cluster.pod(follower)?.status.phase).toBe('Running');
  });
});

describe('a node without its cable', () => {
  it.each(['a follower', 'the leader'])(
    'with %s: the others go on, and it comes back with its data',
    async who => {
      const { cluster, consul, leader, follower } = await prepare();
      await consul.put(leader, 'course/page', 'before');
      const [cut, other] =
        who === 'the leader' ? [leader, follower] : [follower, leader];
      const { uid } = cluster.pod(cut)!.metadata;
      const node = cluster.pod(cut)!.spec.nodeName;
      const from = cluster.clock.now();
      cluster.core.machines.unplug(node);
      const failed = await consul.until(
        async () => (await consul.view(other))!.members[cut] === 4,
        from,
        20,
      );
      expect(failed).toBeGreaterThan(4);
      expect(failed).toBeLessThan(10);
      cluster.advance(60);
      expect(readyCondition(nodeOf(cluster, node)).status).toBe('Unknown');
      expect(cluster.pod(cut)?.metadata.deletionTimestamp).toBeDefined();
      expect(() => cluster.log(cut)).toThrow('no route to host');
      const meanwhile = (await consul.view(other))!;
      expect(meanwhile.leader).not.toBe('');
      expect(meanwhile.servers).toBe(2);
      expect(await consul.put(other, 'course/page', 'after')).toBe(200);

      cluster.core.machines.plug(node);
      const full = await consul.until(
        () => consul.isFull(),
        cluster.clock.now(),
        180,
      );
      expect(full).toBeGreaterThan(9);
      // The pod was evicted while its node was unreachable, and has been
      // replaced.
      expect(cluster.pod(cut)?.metadata.uid).not.toBe(uid);
      expect(await consul.get(cut, 'course/page')).toBe('after');
    },
  );

  it('keeps its server when it is back before the eviction', async () => {
    const { cluster, consul, follower, node } = await prepare();
    const { uid } = cluster.pod(follower)!.metadata;
    cluster.core.machines.unplug(node);
    cluster.advance(15);
    cluster.core.machines.plug(node);
    const full = await consul.until(
      () => consul.isFull(),
      cluster.clock.now(),
      120,
    );
    expect(full).toBeGreaterThan(9);
    expect(cluster.pod(follower)?.metadata.uid).toBe(uid);
    const log = cluster.log(follower);
    expect(log.match(/EventMemberFailed/g)).toHaveLength(2);
    expect(log).toContain('pre-vote campaign failed');
  });
});
