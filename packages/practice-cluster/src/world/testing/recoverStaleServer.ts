import { ConsulObserver } from './ConsulObserver';
import { TestCluster } from './TestCluster';

const SET = 'consul-persistent';
const KEY = 'course/page';

/**
 * Partitions the leader. The other two servers elect a new leader, acknowledge
 * writes, then lose power. The old leader is recovered alone with `peers.json`,
 * and leads in the same term as the other leader did.
 */
export async function recoverStaleServer(seed: number) {
  const cluster = new TestCluster(seed).settled();
  const { machines } = cluster.core;
  const consul = new ConsulObserver(cluster, SET);
  const { pod: stale } = (await consul.leader())!;
  const [lost, other] = consul.names().filter(name => name !== stale);
  const nodeOf = (name: string): string => cluster.pod(name)!.spec.nodeName;
  const nodes = { lost: nodeOf(lost), other: nodeOf(other) };
  const { nodeId: id } = (await consul.view(stale))!;
  await consul.put(stale, KEY, 'of all');
  machines.unplug(nodeOf(stale));
  cluster.advance(20);
  expect(await consul.put(lost, KEY, 'of the majority')).toBe(200);
  machines.cutPower(nodes.lost);
  machines.cutPower(nodes.other);
  machines.plug(nodeOf(stale));
  cluster.advance(30);
  const address = `${cluster.pod(stale)!.status.podIP}:8300`;
  await cluster.run(
    stale,
    ['sh', '-c', 'cat > /consul/data/raft/peers.json'],
    Buffer.from(JSON.stringify([{ id, address }])),
  );
  await cluster.exec(stale, 'sh', '-c', 'kill -QUIT $(pidof consul)');
  cluster.advance(20);
  expect((await consul.leader())?.pod).toBe(stale);
  expect(await consul.get(stale, KEY)).toBe('of all');
  expect(await consul.put(stale, KEY, 'of the survivor')).toBe(200);
  const staleRead = async (pod: string) => {
    const path = `/v1/kv/${KEY}?stale&raw`;
    return (await cluster.request(pod, path)).text;
  };
  return { cluster, machines, consul, stale, lost, nodes, staleRead };
}
