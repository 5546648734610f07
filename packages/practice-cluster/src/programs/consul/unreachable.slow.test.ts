import { createConsulSet } from '../../world/testing/consulSet';
import { TestCluster } from '../../world/testing/TestCluster';

const UP_SECONDS = 90;
const PODS = ['vault-0', 'vault-1', 'vault-2'];

/** Three servers that autopilot never removes. The last one is a follower. */
async function prepare() {
  const cluster = new TestCluster(1, { world: false });
  createConsulSet(cluster, 'vault', { minQuorum: 3 });
  cluster.advance(UP_SECONDS);
  const { text } = await cluster.request('vault-0', '/v1/status/leader');
  const follower = PODS.find(
    pod => text !== `"${cluster.pod(pod)?.status.podIP}:8300"`,
  )!;
  const others = PODS.filter(pod => pod !== follower);
  const node = cluster.pod(follower)!.spec.nodeName;
  return { cluster, follower, others, node };
}

describe('a Consul server that was cut off', () => {
  it('hears the leader by raft before gossip tells that it is there, and asks it nothing until then', async () => {
    const { cluster, follower, node } = await prepare();
    const read = () => cluster.request(follower, '/v1/kv/none');
    cluster.core.machines.unplug(node);
    cluster.advance(15);
    cluster.core.machines.plug(node);
    cluster.advance(1);
    expect(await read()).toMatchObject({
      status: 500,
      text: 'Raft leader not found in server lookup mapping',
    });
    cluster.advance(120);
    expect((await read()).status).toBe(404);
  });
});

describe('Consul servers that call one that does not answer', () => {
  it('are slow themselves until they take it for failed', async () => {
    const { cluster, others, node } = await prepare();
    const takesMs = async () => {
      const since = cluster.clock.now();
      await cluster.request(others[0], '/v1/status/leader');
      return cluster.clock.now() - since;
    };
    const usual = await takesMs();
    cluster.core.machines.cutPower(node);
    expect(await takesMs()).toBeGreaterThan(usual + 500);
    cluster.advance(10);
    expect(await takesMs()).toBe(usual);
  });
});
