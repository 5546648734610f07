import assert from 'node:assert/strict';
import { eventually } from '../settle';
import { Manifest, SyncedApp } from './SyncedApp';

/** One pod, whose PVC has a manifest of its own. */
function manifests(storageClassName?: string): Manifest[] {
  const labels = { app: 'app' };
  const metadata = { name: 'app', labels };
  const pod = {
    terminationGracePeriodSeconds: 1,
    volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'home' } }],
    containers: [
      {
        name: 'db',
        image: 'busybox',
        command: ['sleep', '365d'],
        volumeMounts: [{ name: 'data', mountPath: '/data' }],
      },
    ],
  };
  return [
    {
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      metadata: { name: 'home' },
      spec: {
        storageClassName,
        accessModes: ['ReadWriteOnce'],
        resources: { requests: { storage: '64Mi' } },
      },
    },
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata,
      spec: { clusterIP: 'None', selector: labels },
    },
    {
      apiVersion: 'apps/v1',
      kind: 'StatefulSet',
      metadata,
      spec: {
        serviceName: 'app',
        replicas: 1,
        selector: { matchLabels: labels },
        template: { metadata: { labels }, spec: pod },
      },
    },
  ];
}

/** A PVC that the source applies is expanded and restored, under forced syncs. */
export async function claimInGit(synced: SyncedApp): Promise<void> {
  const { app } = synced;
  const acceptsRisks = ['ClaimManaged'];
  const spec = () => synced.source[0].spec;
  const setSize = (size: string) => {
    spec().resources.requests.storage = size;
  };
  const field = (path: string) =>
    app.kubectl('get', 'pvc/home', `-o=jsonpath={${path}}`);

  await app.step('an expansion requires accepting the risk', async () => {
    await synced.deploy(manifests(app.run.storage.storageClass));
    await app.sh(0, 'echo kept >/data/file');
    synced.checkData = async () =>
      assert.equal(await app.sh(0, 'cat /data/file'), 'kept');
    await app.changesNothing(() =>
      assert.rejects(
        app.approve({ repair: 'expand-volumes', size: '96Mi' }, []),
        /ClaimManaged.*Change the size to 96Mi.*forced sync can delete the PVC/,
      ),
    );
  });
  await app.step('a larger size in the source grows the volume', async () => {
    setSize('96Mi');
    await synced.syncsQuietly();
    await eventually(
      240_000,
      async () => assert.equal(await field('.status.capacity.storage'), '96Mi'),
      3_000,
    );
  });
  await synced.step(
    { repair: 'expand-volumes', size: '128Mi' },
    { acceptsRisks, advice: /PVC home to (\w+) in Flux/, follow: setSize },
  );
  await synced.step({ repair: 'snapshot-volumes', name: 'first' });
  await app.step('the source names the volume', async () => {
    spec().volumeName = await field('.spec.volumeName');
    await synced.syncsQuietly();
    await app.sh(0, 'rm /data/file');
  });
  await synced.step(
    { repair: 'restore-volumes', snapshot: 'first' },
    {
      acceptsRisks,
      advice: /remove volumeName/,
      follow: () => delete spec().volumeName,
    },
  );
  await app.step(
    'a forced sync of an old size does delete the PVC',
    async () => {
      setSize('64Mi');
      await assert.rejects(synced.sync({ force: true }), /immutable/);
      assert(await field('.metadata.deletionTimestamp'));
    },
  );
}
