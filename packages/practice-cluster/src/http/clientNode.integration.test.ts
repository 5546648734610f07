import {
  AppsV1Api,
  CoreV1Api,
  Exec,
  KubeConfig,
  makeInformer,
  V1Status,
  Watch,
} from '@kubernetes/client-node';
import { PassThrough } from 'node:stream';
import { text } from 'node:stream/consumers';
import { startTestCluster, TestCluster } from './testing/startTestCluster';

describe('@kubernetes/client-node', () => {
  let cluster: TestCluster;
  let config: KubeConfig;

  beforeEach(async () => {
    cluster = await startTestCluster();
    config = new KubeConfig();
    config.loadFromString(cluster.kubeconfig());
  });
  afterEach(() => cluster.close());

  it('lists, patches and deletes', async () => {
    cluster.createPod('web-0');
    const core = config.makeApiClient(CoreV1Api);
    const pods = await core.listNamespacedPod({ namespace: 'course' });
    expect(pods.items.map(pod => pod.metadata?.name)).toEqual(['web-0']);
    await core.deleteNamespacedPod({
      namespace: 'course',
      name: 'web-0',
      body: { gracePeriodSeconds: 0 },
    });
    const apps = config.makeApiClient(AppsV1Api);
    await expect(
      apps.readNamespacedStatefulSet({ namespace: 'course', name: 'nope' }),
    ).rejects.toMatchObject({ code: 404 });
  });

  it('watches', async () => {
    const seen: string[] = [];
    const added = new Promise<void>((resolve, reject) => {
      new Watch(config)
        .watch(
          '/api/v1/namespaces/course/pods',
          {},
          (type, pod) => {
            seen.push(`${type} ${pod.metadata.name}`);
            if (seen.length === 2) resolve();
          },
          reject,
        )
        .then(() => {
          cluster.createPod('web-1');
        }, reject);
    });
    cluster.createPod('web-0');
    await added;
    expect(seen).toEqual(['ADDED web-0', 'ADDED web-1']);
  });

  it('lists again after a watch expires, and resumes after a lost connection', async () => {
    const core = config.makeApiClient(CoreV1Api);
    let lists = 0;
    const informer = makeInformer(
      config,
      '/api/v1/namespaces/course/pods',
      async () => {
        const list = await core.listNamespacedPod({ namespace: 'course' });
        if (++lists === 1) {
          cluster.createPod('web-0');
          cluster.faults.forgetHistory();
        }
        return list;
      },
    );
    const next = (event: any) =>
      new Promise<any>(resolve => informer.on(event, resolve));

    const afterExpiry = next('add');
    await informer.start();
    expect((await afterExpiry).metadata.name).toBe('web-0');
    expect(lists).toBe(2);

    const watched = next('add');
    cluster.createPod('web-1');
    await watched;
    const lost = next('error');
    cluster.faults.dropConnections();
    await lost;
    cluster.createPod('web-2');
    const afterLoss = next('add');
    await informer.start();
    expect((await afterLoss).metadata.name).toBe('web-2');
    expect(lists).toBe(2);
    await informer.stop();
  });

  it('executes commands', async () => {
    cluster.createPod('web-0');
    const stdout = new PassThrough();
    const status = await new Promise<V1Status>((resolve, reject) => {
      new Exec(config)
        .exec(
          'course',
          'web-0',
          'nginx',
          ['ls', '-l'],
          stdout,
          null,
          null,
          false,
          resolve,
        )
        .catch(reject);
    });
    stdout.end();
    expect(status.status).toBe('Success');
    expect(await text(stdout)).toBe('web-0: ls -l\n');
  });
});
