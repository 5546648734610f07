import { sleeperSet } from '../world/testing/sleeperSet';
import { TestCluster } from '../world/testing/TestCluster';

const apart = (name: string) => ({
  affinity: {
    podAntiAffinity: {
      requiredDuringSchedulingIgnoredDuringExecution: [
        {
          labelSelector: { matchLabels: { app: name } },
          topologyKey: 'kubernetes.io/hostname',
        },
      ],
    },
  },
});

const failures = (cluster: TestCluster) =>
  cluster.events('FailedScheduling').map(({ message }) => message);

describe('Scheduler', () => {
  it('puts pods that repel each other on nodes of their own, and says why the fourth must wait', () => {
    const cluster = new TestCluster(1, { world: false });
    cluster.apply(
      'statefulsets',
      sleeperSet('apart', { replicas: 4 }, apart('apart')),
    );
    cluster.advance(30);
    const pods = cluster.pods('apart');
    const nodes = pods.map(({ spec }) => spec.nodeName).filter(Boolean);
    expect([...nodes].sort()).toEqual(['node-1', 'node-2', 'node-3']);
    expect(failures(cluster)).toEqual([
      "0/3 nodes are available: 3 node(s) didn't match pod anti-affinity rules. no new claims to deallocate, preemption: 0/3 nodes are available: 3 No preemption victims found for incoming pod.",
    ]);
    expect(cluster.pod('apart-3')?.status.conditions[0]).toMatchObject({
      type: 'PodScheduled',
      status: 'False',
      reason: 'Unschedulable',
    });
    cluster.store.update('statefulsets', 'course', 'apart', draft => {
      draft.spec.replicas = 3;
    });
    cluster.advance(10);
    expect(cluster.pod('apart-3')).toBeUndefined();
  });

  it('spreads pods as far as their constraints insist, also over nodes that take none now', () => {
    const cluster = new TestCluster(1, { world: false });
    const cordon = (unschedulable: boolean) =>
      cluster.store.update('nodes', undefined, 'node-3', draft => {
        draft.spec.unschedulable = unschedulable;
      });
    cordon(true);
    const constraint = {
      maxSkew: 1,
      topologyKey: 'kubernetes.io/hostname',
      whenUnsatisfiable: 'DoNotSchedule',
      labelSelector: { matchLabels: { app: 'even' } },
    };
    cluster.apply(
      'statefulsets',
      sleeperSet('even', {}, { topologySpreadConstraints: [constraint] }),
    );
    cluster.advance(30);
    const nodes = () => cluster.pods('even').map(({ spec }) => spec.nodeName);
    expect(nodes().sort()).toEqual(['node-1', 'node-2', undefined]);
    expect(failures(cluster)).toEqual([
      "0/3 nodes are available: 1 node(s) were unschedulable, 2 node(s) didn't match pod topology spread constraints. no new claims to deallocate, preemption: 0/3 nodes are available: 1 Preemption is not helpful for scheduling, 2 No preemption victims found for incoming pod.",
    ]);
    cordon(false);
    cluster.advance(10);
    expect(nodes().sort()).toEqual(['node-1', 'node-2', 'node-3']);
  });

  it('puts pods to those that they want to be with, once there are any', () => {
    const cluster = new TestCluster(1, { world: false });
    const beside = (app: string) => ({
      affinity: {
        podAffinity: {
          requiredDuringSchedulingIgnoredDuringExecution: [
            {
              labelSelector: { matchLabels: { app } },
              topologyKey: 'kubernetes.io/hostname',
            },
          ],
        },
      },
    });
    cluster.apply('statefulsets', sleeperSet('guests', {}, beside('hosts')));
    cluster.apply('statefulsets', sleeperSet('friends', {}, beside('friends')));
    cluster.advance(30);
    expect(cluster.pod('guests-0')?.spec.nodeName).toBeUndefined();
    expect(failures(cluster)).toEqual([
      expect.stringContaining("3 node(s) didn't match pod affinity rules"),
    ]);
    const nodesOf = (set: string) =>
      new Set(cluster.pods(set).map(({ spec }) => spec.nodeName));
    expect(cluster.pods('friends')).toHaveLength(3);
    expect(nodesOf('friends').size).toBe(1);

    cluster.apply('statefulsets', sleeperSet('hosts', { replicas: 1 }));
    cluster.advance(30);
    expect(cluster.pods('guests')).toHaveLength(3);
    expect(nodesOf('guests')).toEqual(nodesOf('hosts'));
  });

  it('heeds node selectors', () => {
    const cluster = new TestCluster(1, { world: false });
    cluster.apply(
      'statefulsets',
      sleeperSet(
        'placed',
        {},
        {
          nodeSelector: { 'topology.kubernetes.io/zone': 'b' },
        },
      ),
    );
    cluster.apply(
      'statefulsets',
      sleeperSet(
        'nowhere',
        { replicas: 1 },
        { nodeSelector: { disk: 'gold' } },
      ),
    );
    cluster.advance(30);
    const nodes = cluster.pods('placed').map(({ spec }) => spec.nodeName);
    expect(nodes).toEqual(['node-2', 'node-2', 'node-2']);
    expect(failures(cluster)).toEqual([
      "0/3 nodes are available: 3 node(s) didn't match Pod's node affinity/selector. no new claims to deallocate, preemption: 0/3 nodes are available: 3 Preemption is not helpful for scheduling.",
    ]);
  });

  it('spreads the pods of one set', () => {
    const cluster = new TestCluster(1, { world: false });
    cluster.apply('statefulsets', sleeperSet('spread'));
    cluster.advance(30);
    const nodes = cluster.pods('spread').map(({ spec }) => spec.nodeName);
    expect([...nodes].sort()).toEqual(['node-1', 'node-2', 'node-3']);
  });

  it('counts what pods ask for against what nodes have', () => {
    const cluster = new TestCluster(1, { world: false });
    const asking = (cpu: string, memory: string) => ({
      containers: [
        {
          name: 'main',
          image: 'busybox',
          command: ['sleep', 'infinity'],
          resources: { requests: { cpu, memory } },
        },
      ],
    });
    cluster.apply(
      'statefulsets',
      sleeperSet('large', { replicas: 4 }, asking('2500m', '1Gi')),
    );
    cluster.apply(
      'statefulsets',
      sleeperSet('huge', { replicas: 1 }, asking('64', '100Gi')),
    );
    cluster.advance(40);
    const nodes = cluster.pods('large').map(({ spec }) => spec.nodeName);
    expect(nodes.filter(Boolean).sort()).toEqual([
      'node-1',
      'node-2',
      'node-3',
    ]);
    expect(failures(cluster)).toContain(
      '0/3 nodes are available: 3 Insufficient cpu. no new claims to deallocate, preemption: 0/3 nodes are available: 3 No preemption victims found for incoming pod.',
    );
    expect(failures(cluster)).toContain(
      '0/3 nodes are available: 3 Insufficient cpu, 3 Insufficient memory. no new claims to deallocate, preemption: 0/3 nodes are available: 3 Preemption is not helpful for scheduling.',
    );
  });

  it('would rather keep pods apart, but does not insist', () => {
    const cluster = new TestCluster(1, { world: false });
    const term = {
      labelSelector: { matchLabels: { app: 'rather' } },
      topologyKey: 'topology.kubernetes.io/zone',
    };
    const preferred = [{ weight: 100, podAffinityTerm: term }];
    cluster.apply(
      'statefulsets',
      sleeperSet(
        'rather',
        { replicas: 5, podManagementPolicy: 'Parallel' },
        {
          affinity: {
            podAntiAffinity: {
              preferredDuringSchedulingIgnoredDuringExecution: preferred,
            },
          },
        },
      ),
    );
    cluster.advance(20);
    const nodes = cluster.pods('rather').map(({ spec }) => spec.nodeName);
    const counts = ['node-1', 'node-2', 'node-3'].map(
      name => nodes.filter(node => node === name).length,
    );
    expect(counts.sort()).toEqual([1, 2, 2]);
    expect(failures(cluster)).toEqual([]);
  });

  it('gives no node to two pods that repel each other while their volumes are made', () => {
    const claim = {
      metadata: { name: 'data' },
      spec: {
        accessModes: ['ReadWriteOnce'],
        resources: { requests: { storage: '1Gi' } },
      },
    };
    const cluster = new TestCluster(1, { world: false });
    cluster.apply(
      'statefulsets',
      sleeperSet(
        'kept',
        { podManagementPolicy: 'Parallel', volumeClaimTemplates: [claim] },
        apart('kept'),
      ),
    );
    cluster.advance(30);
    const nodes = cluster.pods('kept').map(({ spec }) => spec.nodeName);
    expect(nodes.sort()).toEqual(['node-1', 'node-2', 'node-3']);
  });
});
