import { validateClaimUpdate } from '../../machinery/validation/validateClaim';
import { KubeObject } from '../../types';
import { isSettled } from '../../world/testing/isSettled';
import { TestCluster } from '../../world/testing/TestCluster';

const claim = (cluster: TestCluster, name: string) =>
  cluster.store.get('persistentvolumeclaims', 'course', name);

const volumeOf = (cluster: TestCluster, name: string) =>
  cluster.store.get(
    'persistentvolumes',
    undefined,
    claim(cluster, name)?.spec.volumeName ?? '',
  );

const messages = (cluster: TestCluster, reason: string) =>
  cluster.events(reason).map(({ message }) => message);

const page = async (cluster: TestCluster, pod: string) =>
  (await cluster.request(pod, '/', { port: 80 })).text;

describe('storage', () => {
  it('binds each claim to a volume on the node that the scheduler chose for its pod', () => {
    const cluster = new TestCluster(1).settled();
    for (const name of ['www-web-0', 'www-web-1']) {
      const pod = cluster.pod(name.replace('www-', ''));
      expect(claim(cluster, name)).toMatchObject({
        metadata: {
          finalizers: ['kubernetes.io/pvc-protection'],
          annotations: {
            'volume.kubernetes.io/selected-node': pod?.spec.nodeName,
          },
        },
        spec: { storageClassName: 'standard' },
        status: { phase: 'Bound', capacity: { storage: '100Mi' } },
      });
      const volume = volumeOf(cluster, name);
      const [term] = volume?.spec.nodeAffinity.required.nodeSelectorTerms;
      expect(term.matchExpressions[0].values).toEqual([pod?.spec.nodeName]);
      expect(volume?.status.phase).toBe('Bound');
    }
  });

  it('keeps what is on a claim when its pod goes, on the node where it is', async () => {
    const cluster = new TestCluster(1).settled();
    const before = cluster.pod('web-1');
    await cluster.exec(
      'web-1',
      'sh',
      '-c',
      'echo hand-made > /usr/share/nginx/html/own.html',
    );
    cluster.deletePod('web-1');
    cluster.advance(30);
    const after = cluster.pod('web-1');
    expect(after?.metadata.uid).not.toBe(before?.metadata.uid);
    expect(after?.spec.nodeName).toBe(before?.spec.nodeName);
    const own = await cluster.request('web-1', '/own.html', { port: 80 });
    expect(own.text).toBe('hand-made\n');
  });

  it('gives each identity its own pages', async () => {
    const cluster = new TestCluster(1).settled();
    expect(await page(cluster, 'web-0')).toContain('web-0');
    expect(await page(cluster, 'web-1')).toContain('web-1');
  });

  it('leaves claims Pending without a provider, says why, and catches up when there is one', () => {
    const cluster = new TestCluster(1, { storage: false });
    cluster.advance(30);
    expect(claim(cluster, 'www-web-0')?.status.phase).toBe('Pending');
    expect(cluster.pod('web-0')?.status.phase).toBe('Pending');
    expect(messages(cluster, 'FailedBinding')).toContain(
      'no persistent volumes available for this claim and no storage class is set',
    );
    expect(messages(cluster, 'FailedScheduling')).toContain(
      '0/3 nodes are available: pod has unbound immediate PersistentVolumeClaims. no new claims to deallocate, preemption: 0/3 nodes are available: 3 Preemption is not helpful for scheduling.',
    );
    expect(cluster.pods('consul')).toHaveLength(3);
    cluster.core.setStorage(true);
    cluster.advance(60);
    expect(isSettled(cluster.store)).toBe(true);
  });

  it('says that the class is gone when the provider was taken away later', () => {
    const cluster = new TestCluster(1).settled();
    cluster.core.setStorage(false);
    cluster.store.update('statefulsets', 'course', 'web', (set: KubeObject) => {
      set.spec.replicas = 3;
      set.spec.volumeClaimTemplates[0].spec.storageClassName = 'standard';
    });
    cluster.advance(20);
    expect(messages(cluster, 'ProvisioningFailed')).toContain(
      'storageclass.storage.k8s.io "standard" not found',
    );
    // What is bound stays bound.
    expect(claim(cluster, 'www-web-0')?.status.phase).toBe('Bound');
  });

  it('keeps a claim that a pod uses, and drops its volume with it', () => {
    const cluster = new TestCluster(1).settled();
    const uid = claim(cluster, 'www-web-1')?.metadata.uid;
    const volume = volumeOf(cluster, 'www-web-1')!;
    cluster.store.delete('persistentvolumeclaims', 'course', 'www-web-1');
    cluster.advance(10);
    expect(
      claim(cluster, 'www-web-1')?.metadata.deletionTimestamp,
    ).toBeDefined();
    cluster.deletePod('web-1');
    cluster.advance(60);
    expect(claim(cluster, 'www-web-1')?.metadata.uid).not.toBe(uid);
    expect(
      cluster.store.get('persistentvolumes', undefined, volume.metadata.name),
    ).toBeUndefined();
    expect(cluster.pod('web-1')?.status.phase).toBe('Running');
  });

  it('lets the claim of a pod go that has no node, and makes another for the same pod', () => {
    const cluster = new TestCluster(1).settled();
    const { nodeName } = cluster.pod('web-1')!.spec;
    cluster.store.update('nodes', undefined, nodeName, draft => {
      draft.spec.unschedulable = true;
    });
    cluster.deletePod('web-1');
    cluster.advance(30);
    const waiting = cluster.pod('web-1')!;
    expect(waiting.spec.nodeName).toBeUndefined();
    const before = claim(cluster, 'www-web-1')!;
    cluster.store.delete('persistentvolumeclaims', 'course', 'www-web-1');
    cluster.advance(60);
    expect(claim(cluster, 'www-web-1')?.metadata.uid).not.toBe(
      before.metadata.uid,
    );
    const pod = cluster.pod('web-1')!;
    expect(pod.metadata.uid).toBe(waiting.metadata.uid);
    expect(pod.status.phase).toBe('Running');
    expect(pod.spec.nodeName).not.toBe(nodeName);
  });

  it.each([
    ['Retain', true],
    ['Delete', false],
  ])(
    'after scaling down with whenScaled %s the claim stays: %s',
    (whenScaled, stays) => {
      const cluster = new TestCluster(1).settled();
      cluster.store.update(
        'statefulsets',
        'course',
        'web',
        (set: KubeObject) => {
          set.spec.persistentVolumeClaimRetentionPolicy.whenScaled = whenScaled;
          set.spec.replicas = 1;
        },
      );
      cluster.advance(60);
      expect(cluster.pod('web-1')).toBeUndefined();
      expect(claim(cluster, 'www-web-1') !== undefined).toBe(stays);
      expect(claim(cluster, 'www-web-0')).toBeDefined();
    },
  );

  it('tells how much of each volume is used', async () => {
    const cluster = new TestCluster(1).settled();
    const { nodeName } = cluster.pod('consul-persistent-0')!.spec;
    const summary: any = await cluster.core.runtime.statsSummary(nodeName);
    const pod = summary.pods.find(
      ({ podRef }: any) => podRef.name === 'consul-persistent-0',
    );
    const [data] = pod.volume;
    expect(data).toMatchObject({
      name: 'data',
      pvcRef: { name: 'data-consul-persistent-0', namespace: 'course' },
    });
    // The write-ahead log takes 64 MiB at once.
    expect(data.usedBytes).toBeGreaterThan(64 * 1024 ** 2);
    expect(data.usedBytes).toBeLessThan(65 * 1024 ** 2);
    expect(data.inodesUsed).toBeGreaterThan(3);
  });
});

describe('the size of a volume', () => {
  const MIB = 1024 ** 2;
  const change = (cluster: TestCluster, edit: (draft: KubeObject) => void) => {
    cluster.store.update('persistentvolumeclaims', 'course', 'www-web-1', edit);
    cluster.advance(1);
  };
  const request = (cluster: TestCluster, storage: string) =>
    change(cluster, ({ spec }) => {
      spec.resources.requests.storage = storage;
    });
  const fill = (cluster: TestCluster, percent: string) =>
    change(cluster, ({ metadata }) => {
      metadata.annotations!['practice-cluster/fill'] = percent;
    });
  const stats = async (cluster: TestCluster) => {
    const { nodeName } = cluster.pod('web-1')!.spec;
    const summary: any = await cluster.core.runtime.statsSummary(nodeName);
    return summary.pods.find(({ podRef }: any) => podRef.name === 'web-1')
      .volume[0];
  };

  it('fills, and expands under the running pod', async () => {
    const cluster = new TestCluster(1).settled();
    const { uid } = cluster.pod('web-1')!.metadata;
    fill(cluster, '100');
    expect(await stats(cluster)).toMatchObject({
      capacityBytes: 100 * MIB,
      availableBytes: 0,
    });

    request(cluster, '200Mi');
    expect(claim(cluster, 'www-web-1')?.status).toMatchObject({
      capacity: { storage: '100Mi' },
      conditions: [{ type: 'Resizing' }, { type: 'FileSystemResizePending' }],
    });
    cluster.advance(10);
    const { status } = claim(cluster, 'www-web-1')!;
    expect(status.capacity).toEqual({ storage: '200Mi' });
    expect(status.conditions).toBeUndefined();
    expect(cluster.pod('web-1')!.metadata.uid).toBe(uid);
    expect((await stats(cluster)).availableBytes).toBe(100 * MIB);

    fill(cluster, '0');
    expect((await stats(cluster)).usedBytes).toBeLessThan(MIB);
  });

  it('recovers from an infeasible request, and never shrinks', () => {
    const cluster = new TestCluster(1).settled();
    request(cluster, '30Gi');
    cluster.advance(60);
    expect(claim(cluster, 'www-web-1')?.status).toMatchObject({
      capacity: { storage: '100Mi' },
      allocatedResourceStatuses: { storage: 'ControllerResizeInfeasible' },
    });
    const current = claim(cluster, 'www-web-1')!;
    const errorsOf = (storage: string) =>
      validateClaimUpdate(
        {
          ...current,
          spec: { ...current.spec, resources: { requests: { storage } } },
        },
        current,
      );
    expect(errorsOf('100Mi')).toHaveLength(1);
    expect(errorsOf('128Mi')).toEqual([]);
    request(cluster, '128Mi');
    cluster.advance(10);
    expect(claim(cluster, 'www-web-1')?.status.capacity.storage).toBe('128Mi');
  });
});
