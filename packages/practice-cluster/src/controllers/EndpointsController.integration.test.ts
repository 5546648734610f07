import { TestCluster } from '../world/testing/TestCluster';
import { sleeperSet } from '../world/testing/sleeperSet';

const PROBED = {
  containers: [
    {
      name: 'main',
      image: 'busybox',
      command: ['sleep', 'infinity'],
      readinessProbe: {
        exec: { command: ['test', '-f', '/tmp/ready'] },
        periodSeconds: 2,
        failureThreshold: 2,
        successThreshold: 2,
      },
    },
  ],
};

function serve(publishNotReadyAddresses: boolean) {
  const cluster = new TestCluster(1, { world: false });
  cluster.apply('services', {
    metadata: { name: 'slow', namespace: 'course' },
    spec: {
      clusterIP: 'None',
      publishNotReadyAddresses,
      selector: { app: 'slow' },
      ports: [{ name: 'http', port: 80 }],
    },
  });
  cluster.apply('statefulsets', sleeperSet('slow', { replicas: 1 }, PROBED));
  cluster.advance(10);
  const ready = () =>
    cluster.store
      .list('endpointslices', 'course')[0]
      .endpoints.map(({ hostname, conditions }: any) => [
        hostname,
        conditions.ready,
      ]);
  return { cluster, ready };
}

describe('A headless Service', () => {
  it('lists a pod as ready only while its probe says so', async () => {
    const { cluster, ready } = serve(false);
    expect(ready()).toEqual([['slow-0', false]]);
    await cluster.exec('slow-0', 'touch', '/tmp/ready');
    cluster.advance(1);
    expect(ready()).toEqual([['slow-0', false]]);
    cluster.advance(6);
    expect(ready()).toEqual([['slow-0', true]]);
    await cluster.exec('slow-0', 'rm', '/tmp/ready');
    cluster.advance(1.5);
    expect(ready()).toEqual([['slow-0', true]]);
    cluster.advance(5);
    expect(ready()).toEqual([['slow-0', false]]);
  });

  it('gives names to pods that are not ready where it is told to', () => {
    const { cluster, ready } = serve(true);
    expect(cluster.pod('slow-0')?.status.containerStatuses[0].ready).toBe(
      false,
    );
    expect(ready()).toEqual([['slow-0', true]]);
  });
});

describe('The addresses of a Service', () => {
  const cluster = new TestCluster(1).settled();
  const names = (endpoints: any[]) =>
    endpoints.map(({ targetRef }) => targetRef.name);
  const slice = () =>
    cluster.store
      .list('endpointslices', 'course')
      .find(({ metadata }) => metadata.name.startsWith('consul-persistent-'))!;

  it('are ordered as texts in Endpoints, and by arrival in a slice', () => {
    const { generation, annotations } = slice().metadata;
    cluster.deletePod('consul-persistent-0');
    cluster.advance(60);
    expect(names(slice().endpoints)).toEqual([
      'consul-persistent-1',
      'consul-persistent-2',
      'consul-persistent-0',
    ]);
    const [{ addresses }] = cluster.store.get(
      'endpoints',
      'course',
      'consul-persistent',
    )!.subsets;
    const ips = addresses.map(({ ip }: any) => ip);
    expect(ips).toEqual([...ips].sort());
    expect(slice().metadata.generation).toBeGreaterThan(generation!);
    expect(Object.values(slice().metadata.annotations!)).not.toEqual(
      Object.values(annotations!),
    );
  });
});
