import { TimelineEntry } from '@stateful-apps/backstage-plugin-common';
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { appPath } from '../backend/appPath';
import { barePod } from '../cluster/compliant';
import { assertHas, chart, write } from './charts';
import { assertEmpty } from './lostTwice';
import { OwnedApp } from './OwnedApp';
import { postgresManifest, saved, sql } from './postgres';
import { reported, unreported } from './reported';

const CLAIM = 'data-db-0';
const SIZE = { storage: '64Mi' };
const SPEC = { accessModes: ['ReadWriteOnce'], resources: { requests: SIZE } };

const claim = (name: string, spec: object) => ({
  apiVersion: 'v1',
  kind: 'PersistentVolumeClaim',
  metadata: { name },
  spec: { ...SPEC, ...spec },
});

async function started(app: OwnedApp, objects: object[]): Promise<void> {
  await app.apply(objects);
  await write(app, 'saved');
  await unreported(app);
}

/** A replica's new PVC binds a static PersistentVolume that is older than the app, and empty. */
export async function staticVolume(app: OwnedApp): Promise<void> {
  const storageClassName = app.ref.namespace;
  const names = ['a', 'b'].map(it => `${storageClassName}-${it}`);
  await app.step('the app has data on a static volume', async () => {
    const values = (await app.workers()).slice(0, 1);
    const onNode = { key: 'kubernetes.io/hostname', operator: 'In', values };
    await started(app, [
      ...names.map(name => ({
        apiVersion: 'v1',
        kind: 'PersistentVolume',
        metadata: { name },
        spec: {
          storageClassName,
          accessModes: SPEC.accessModes,
          capacity: SIZE,
          hostPath: { path: `/tmp/${name}`, type: 'DirectoryOrCreate' },
          nodeAffinity: {
            required: {
              nodeSelectorTerms: [{ matchExpressions: [onNode] }],
            },
          },
        },
      })),
      ...chart({
        replicas: 1,
        volumeClaimTemplates: [claim('data', { storageClassName })],
      }),
    ]);
  });
  await app.step('the spare volume is a loss', async () => {
    await app.kubectl('delete', `pvc/${CLAIM}`, 'pod/db-0');
    const { verdict } = await reported(app, 'VolumeLost');
    assert.equal(await app.kubectl('exec', 'db-0', '--', 'ls', '/data'), '');
    return verdict.sentence;
  });
  await app.kubectl(
    'delete',
    'pv',
    ...names,
    '--wait=false',
    '--ignore-not-found',
  );
}

/** PostgreSQL's `PGDATA` moves into a subdirectory, and back. */
export async function dataDirectoryMoved(app: OwnedApp): Promise<void> {
  const moveTo = async (directory: string) => {
    const text = JSON.stringify(await postgresManifest(app));
    await app.apply(JSON.parse(text.replace('/pgdata', directory)));
    await app.ready();
  };
  await saved(app);
  await app.step('the question names the earlier path', async () => {
    await moveTo('/pgdata/15');
    await assertEmpty(app);
    const { verdict, protection } = await reported(app, 'VolumeUnconfirmed');
    assert.deepEqual(
      [verdict.state, protection?.state],
      ['unknown', 'unknown'],
    );
    assert.match(verdict.sentence, /\/pgdata(?!\/)/);
    return verdict.sentence;
  });
  await app.step('going back ends it', async () => {
    await moveTo('/pgdata');
    assert.equal(await sql(app, 'select count(*) from orders'), '1000');
    await unreported(app);
  });
}

/** Copies the data to a volume of the default StorageClass, and binds that to the name of the replica's PVC. */
async function migrate(app: OwnedApp): Promise<void> {
  const reclaim = (volume: string, policy: string, more: object = {}) =>
    app.kubectl(
      'patch',
      `pv/${volume}`,
      `-p=${JSON.stringify({ spec: { persistentVolumeReclaimPolicy: policy, ...more } })}`,
    );
  const scale = (replicas: number) =>
    app.kubectl('scale', 'statefulset/db', `--replicas=${replicas}`);
  const mounts = { from: CLAIM, to: 'copy' };
  const pod = barePod('copy', {
    image: 'busybox',
    command: ['sh', '-c', 'cp /from/file /to/ && sync -f /to'],
    volumeMounts: Object.keys(mounts).map(name => ({
      name,
      mountPath: `/${name}`,
    })),
  });
  pod.spec.volumes = Object.entries(mounts).map(([name, claimName]) => ({
    name,
    persistentVolumeClaim: { claimName },
  }));
  await scale(0);
  await app.apply([claim('copy', {}), pod]);
  await app.kubectl(
    'wait',
    'pod/copy',
    '--for=jsonpath={.status.phase}=Succeeded',
    '--timeout=150s',
  );
  const { volumeName, storageClassName } = JSON.parse(
    await app.kubectl('get', 'pvc/copy', '-o=jsonpath={.spec}'),
  );
  await reclaim(volumeName, 'Retain');
  await app.kubectl('delete', 'pod/copy', 'pvc/copy', `pvc/${CLAIM}`);
  await reclaim(volumeName, 'Retain', { claimRef: null });
  await app.apply([claim(CLAIM, { volumeName, storageClassName })]);
  await scale(1);
  await assertHas(app, 'saved');
  await reclaim(volumeName, 'Delete');
}

/** An operator moves an app's data to another StorageClass. */
export async function volumeMigrated(app: OwnedApp): Promise<void> {
  await app.step('the app has data', () =>
    started(app, chart({ replicas: 1 })),
  );
  await app.step('the move raises a question, and no loss', async () => {
    const reasons = new Set<string>();
    const asked = migrate(app).then(() => reported(app, 'VolumeUnconfirmed'));
    do reasons.add((await app.view()).verdict.reason);
    while (!(await Promise.race([asked, sleep(250)])));
    assert(!reasons.has('VolumeLost'), [...reasons].join());
    return (await asked).verdict.sentence;
  });
  await app.step('the printed command confirms the data', async () => {
    await app.run.kubectl.script((await app.view()).verdict.next!.command!);
    await unreported(app);
    const { items } = (await app.backend.api.get(
      `${appPath(app.ref)}/timeline`,
    )) as { items: TimelineEntry[] };
    assert(items.some(it => it.reason === 'VolumeUnconfirmed'));
    assert.doesNotMatch(
      items.map(it => `${it.reason}: ${it.sentence}`).join('\n'),
      /VolumeLost|(?:is|was) lost|(?:without|not have) (?:the|its earlier) data/,
    );
  });
}
