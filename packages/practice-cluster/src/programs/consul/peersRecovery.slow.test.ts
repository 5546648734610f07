import { ConsulObserver } from '../../world/testing/ConsulObserver';
import { TestCluster } from '../../world/testing/TestCluster';

const SET = 'consul-persistent';
const END = ['sh', '-c', 'kill -QUIT $(pidof consul)'];

/**
 * Loses two of three servers and their PVCs. The survivor has an unacknowledged
 * write.
 */
async function loseTwo(seed: number) {
  const cluster = new TestCluster(seed).settled();
  const consul = new ConsulObserver(cluster, SET);
  const { pod: survivor, view } = (await consul.leader())!;
  await consul.put(survivor, 'acknowledged', 'yes');
  const others = consul.names().filter(name => name !== survivor);
  for (const name of others) {
    cluster.store.delete('persistentvolumeclaims', 'course', `data-${name}`);
    cluster.deletePod(name, { force: true });
  }
  // The survivor has not detected the loss yet.
  cluster.advance(3);
  expect(await consul.put(survivor, 'late', 'nobody knows')).toBe(500);
  cluster.advance(90);
  expect(await consul.leader()).toBeUndefined();
  const stage = (servers: object[]) =>
    cluster.run(
      survivor,
      ['sh', '-c', 'cat > /consul/data/raft/peers.json'],
      Buffer.from(JSON.stringify(servers)),
    );
  const address = `${cluster.pod(survivor)!.status.podIP}:8300`;
  const self = { id: view.nodeId, address, non_voter: false };
  return { cluster, consul, survivor, others, term: view.term, stage, self };
}

describe.each([1, 2, 3])('a raft that is told who is left, seed %i', seed => {
  it('goes on with all that the survivor has, and the others join by themselves', async () => {
    const scene = await loseTwo(seed);
    const { cluster, consul, survivor, others, stage, self } = scene;
    const { term, uid } = {
      term: (await consul.view(survivor))!.term,
      uid: cluster.pod(survivor)!.metadata.uid,
    };
    await stage([self]);
    cluster.advance(60);
    // A running server does not read peers.json.
    expect(await consul.leader()).toBeUndefined();
    const from = cluster.clock.now();
    await cluster.exec(survivor, ...END);
    const led = await consul.until(
      async () => (await consul.leader())?.pod === survivor,
      from,
      60,
    );
    expect(led).toBeGreaterThan(5);
    expect(led).toBeLessThan(16);
    expect((await consul.view(survivor))!.term).toBe(term + 1);
    const full = await consul.until(() => consul.isFull(), from, 120);
    expect(full).toBeLessThan(60);
    const status = cluster.pod(survivor)!.status.containerStatuses[0];
    expect(cluster.pod(survivor)!.metadata.uid).toBe(uid);
    expect(status.restartCount).toBe(1);
    expect(status.lastState.terminated.exitCode).toBe(2);
    expect(cluster.log(survivor)).toMatch(
      /found peers\.json file, recovering Raft configuration\.\.\.\n.*deleted peers\.json file after successful recovery/,
    );
    for (const name of others) {
      expect(await consul.get(name, 'acknowledged')).toBe('yes');
      // Recovery commits even the entry that no quorum had stored.
      expect(await consul.get(name, 'late')).toBe('nobody knows');
    }
    const left = await cluster.exec(survivor, 'ls', '/consul/data/raft');
    expect(left.stdout).toBe('peers.info\nsnapshots\nwal\n');
  });
});

describe('peers.json', () => {
  it('names servers that vote only once they have caught up', async () => {
    const { cluster, consul, survivor, others, stage, self } = await loseTwo(1);
    const [other] = others;
    const { nodeId: id } = (await consul.view(other))!;
    const address = `${cluster.pod(other)!.status.podIP}:8300`;
    await stage([self, { id, address, non_voter: true }]);
    const from = cluster.clock.now();
    await cluster.exec(survivor, ...END);
    await consul.until(
      async () => (await consul.leader())?.pod === survivor,
      from,
      60,
    );
    expect((await consul.view(survivor))!.voters).toBe(1);
    const full = await consul.until(() => consul.isFull(), from, 120);
    expect(full).toBeLessThan(60);
  });

  it('leaves a snapshot alone: until there is a leader, a server tells of no log', async () => {
    const { cluster, survivor, stage, self } = await loseTwo(1);
    const gone = { id: 'gone', address: '10.9.9.9:8300', non_voter: false };
    const raftOf = async () => {
      const { text } = await cluster.request(survivor, '/v1/agent/self');
      return JSON.parse(text).Stats.raft;
    };
    const before = await raftOf();
    await stage([{ ...self, non_voter: true }, gone]);
    await cluster.exec(survivor, ...END);
    cluster.advance(30);
    expect(await raftOf()).toMatchObject({
      last_log_index: '0',
      last_log_term: '0',
      last_snapshot_index: before.last_log_index,
      last_snapshot_term: before.last_log_term,
    });
  });

  it('is thrown away unread where no server has run before', async () => {
    const { cluster, consul, survivor, stage, self } = await loseTwo(1);
    await cluster.exec(survivor, 'rm', '/consul/data/raft/peers.info');
    await stage([self]);
    await cluster.exec(survivor, ...END);
    cluster.advance(60);
    expect(await consul.leader()).toBeUndefined();
    expect(cluster.log(survivor)).toContain(
      'deleted peers.json file (see peers.info for details)',
    );
  });

  it('keeps a server from starting while it cannot be read, with longer and longer waits', async () => {
    const { cluster, consul, survivor, stage, self } = await loseTwo(1);
    await stage([{ ...self, id: '' }]);
    await cluster.exec(survivor, ...END);
    cluster.advance(5);
    const container = () => cluster.pod(survivor)!.status.containerStatuses[0];
    expect(container().state.waiting.reason).toBe('CrashLoopBackOff');
    expect(cluster.log(survivor)).toContain(
      'Failed to start Raft: recovery failed to parse peers.json: empty id in configuration',
    );
    cluster.advance(40);
    expect(container().restartCount).toBe(3);
    expect(await consul.leader()).toBeUndefined();
  });

  it('recovers nothing where a server has run and nothing was ever written', async () => {
    const { cluster, others, self } = await loseTwo(1);
    const [empty] = others;
    await cluster.run(
      empty,
      ['sh', '-c', 'cat > /consul/data/raft/peers.json'],
      Buffer.from(JSON.stringify([self])),
    );
    await cluster.exec(empty, ...END);
    cluster.advance(5);
    expect(cluster.log(empty)).toContain(
      'refused to recover cluster with no initial state',
    );
  });
});

describe('a copy of a server', () => {
  it('leads alone in another pod, with all that the server had', async () => {
    const { cluster, survivor, self } = await loseTwo(2);
    const save = ['tar', '-C', '/consul/data', '-czf', '-', 'raft', 'node-id'];
    const { stdout: archive } = await cluster.run(survivor, save);
    const start =
      'until [ -f /consul/data/ready ]; do sleep 1; done; exec consul agent -server -data-dir=/consul/data -client=0.0.0.0';
    cluster.apply('pods', {
      metadata: { name: 'rescue', namespace: 'course' },
      spec: {
        containers: [
          {
            name: 'consul',
            image: 'hashicorp/consul:1.22',
            command: ['sh', '-c', start],
            volumeMounts: [{ name: 'data', mountPath: '/consul/data' }],
          },
        ],
        volumes: [{ name: 'data', emptyDir: {} }],
      },
    });
    cluster.advance(5);
    const load = ['tar', '-C', '/consul/data', '-xzf', '-'];
    expect(await cluster.run('rescue', load, archive)).toMatchObject({
      exitCode: 0,
    });
    const address = `${cluster.pod('rescue')!.status.podIP}:8300`;
    await cluster.run(
      'rescue',
      [
        'sh',
        '-c',
        'cat > /consul/data/raft/peers.json; touch /consul/data/ready',
      ],
      Buffer.from(JSON.stringify([{ ...self, address }])),
    );
    cluster.advance(20);
    const get = (key: string) =>
      cluster.exec('rescue', 'consul', 'kv', 'get', key);
    expect((await get('acknowledged')).stdout).toBe('yes\n');
    expect((await get('late')).stdout).toBe('nobody knows\n');
    // Consul is PID 1 here, but still exits on the signal.
    await cluster.exec('rescue', ...END);
    cluster.advance(20);
    const [{ restartCount }] = cluster.pod('rescue')!.status.containerStatuses;
    expect(restartCount).toBe(1);
    expect((await get('acknowledged')).stdout).toBe('yes\n');
  });
});
