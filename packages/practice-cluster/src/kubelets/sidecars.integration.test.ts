import { KubeObject } from '../types';
import { POD_TABLE } from '../machinery/tables/podTable';
import { TestCluster } from '../world/testing/TestCluster';

/**
 * A container that runs until it finds its stop file, and logs its start and
 * end to a shared file.
 */
const diarist = (name: string) => ({
  name,
  image: 'busybox',
  command: [
    'sh',
    '-c',
    `echo ${name} begins >> /shared/diary
    while [ ! -f /shared/${name}-stop ]; do sleep 1; done
    rm /shared/${name}-stop
    echo ${name} ends >> /shared/diary`,
  ],
  lifecycle: {
    preStop: { exec: { command: ['touch', `/shared/${name}-stop`] } },
  },
  volumeMounts: [{ name: 'shared', mountPath: '/shared' }],
});

function run(rest: object = {}) {
  const cluster = new TestCluster(1, { world: false });
  cluster.apply('pods', {
    metadata: { name: 'one', namespace: 'course' },
    spec: {
      nodeName: 'node-1',
      initContainers: ['first', 'second'].map(name => ({
        ...diarist(name),
        restartPolicy: 'Always',
      })),
      containers: [diarist('main')],
      volumes: [{ name: 'shared', hostPath: { path: '/shared' } }],
      ...rest,
    },
  });
  cluster.advance(15);
  return cluster;
}

const readyAndStatus = (cluster: TestCluster) =>
  POD_TABLE.cells(cluster.pod('one') as KubeObject, 0).slice(1, 3);

describe('a pod with sidecars', () => {
  it('starts them before its other containers, and ends them after those', () => {
    const cluster = run();
    expect(readyAndStatus(cluster)).toEqual(['3/3', 'Running']);
    cluster.deletePod('one');
    cluster.advance(20);
    expect(cluster.pod('one')).toBeUndefined();
    cluster.apply('pods', {
      metadata: { name: 'one', namespace: 'course' },
      spec: {
        nodeName: 'node-1',
        containers: [
          { ...diarist('reader'), command: ['cat', '/shared/diary'] },
        ],
        volumes: [{ name: 'shared', hostPath: { path: '/shared' } }],
      },
    });
    cluster.advance(5);
    expect(cluster.log('one').split('\n')).toEqual([
      'first begins',
      'second begins',
      'main begins',
      'main ends',
      'second ends',
      'first ends',
    ]);
  });

  it('starts one anew that has ended, and the others run on', async () => {
    const cluster = run();
    await cluster.exec('one', 'touch', '/shared/first-stop');
    cluster.advance(15);
    const { status } = cluster.pod('one')!;
    const counts = [
      ...status.initContainerStatuses,
      ...status.containerStatuses,
    ];
    expect(counts.map(({ restartCount }) => restartCount)).toEqual([1, 0, 0]);
    expect(readyAndStatus(cluster)).toEqual(['3/3', 'Running']);
  });

  it('has done its work once its other containers have, and ends them', async () => {
    const cluster = run({ restartPolicy: 'Never' });
    await cluster.exec('one', 'touch', '/shared/main-stop');
    cluster.advance(15);
    expect(cluster.pod('one')?.status.phase).toBe('Succeeded');
  });
});
