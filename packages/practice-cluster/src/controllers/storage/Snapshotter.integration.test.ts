import { TestCluster } from '../../world/testing/TestCluster';

const CLAIMS = 'persistentvolumeclaims';

it('fills an ephemeral volume from a snapshot that outlived its PVC, and deletes it with its pod', () => {
  const cluster = new TestCluster(1, { snapshots: true }).settled();
  const { store } = cluster;
  const spec = {
    accessModes: ['ReadWriteOnce'],
    resources: { requests: { storage: '100Mi' } },
    dataSourceRef: {
      apiGroup: 'snapshot.storage.k8s.io',
      kind: 'VolumeSnapshot',
      name: 'night',
    },
  };
  cluster.apply('volumesnapshots', {
    metadata: { name: 'night', namespace: 'course' },
    spec: { source: { persistentVolumeClaimName: 'www-web-1' } },
  });
  cluster.advance(1);
  expect(store.get('volumesnapshots', 'course', 'night').status).toMatchObject({
    readyToUse: true,
    restoreSize: '100Mi',
  });
  store.delete('statefulsets', 'course', 'web');
  store.delete(CLAIMS, 'course', 'www-web-1');
  cluster.advance(60);
  expect(store.get(CLAIMS, 'course', 'www-web-1')).toBeUndefined();

  cluster.apply('pods', {
    metadata: { name: 'copy', namespace: 'course' },
    spec: {
      containers: [
        {
          name: 'reader',
          image: 'busybox',
          command: ['sh', '-c', 'cat /www/index.html; sleep 1000'],
          volumeMounts: [{ name: 'www', mountPath: '/www' }],
        },
      ],
      volumes: [{ name: 'www', ephemeral: { volumeClaimTemplate: { spec } } }],
    },
  });
  cluster.advance(60);
  expect(cluster.log('copy')).toContain('This is the site of web-1');
  cluster.deletePod('copy');
  cluster.advance(60);
  expect(store.get(CLAIMS, 'course', 'copy-www')).toBeUndefined();
});
