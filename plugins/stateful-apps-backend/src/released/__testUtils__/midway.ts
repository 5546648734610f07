import { BackupDriver } from '../../__testUtils__/BackupDriver';
import { uidsOf } from './operations';
import { loadSnapshot, readSnapshot } from './snapshot';

export const CLAIMS = 'persistentvolumeclaims';
const SOURCE_CLAIM = 'data-files-0-replaced-v1';

/** Each run was interrupted in the last step with the action `at`. */
export const MIDWAY = {
  rebuild: {
    app: 'consul',
    request: { repair: 'quorum' },
    at: 'restore-snapshot',
  },
  'volume-restore': {
    app: 'files',
    request: { repair: 'restore-volumes', snapshot: 'replaced-v1' },
    at: 'swap-volumes',
  },
  upgrade: {
    app: 'consul',
    request: { repair: 'upgrade', image: 'hashicorp/consul:1.22.5' },
    at: 'delete-pods',
  },
} as const;

type Name = keyof typeof MIDWAY;

/** Restoring a replaced volume is the same swap as restoring a snapshot. */
function addAppWithReplacedVolume({ world: { store, clock } }: BackupDriver) {
  const labels = { app: 'files' };
  const volumeMounts = [{ name: 'data', mountPath: '/data' }];
  const spec = {
    accessModes: ['ReadWriteOnce'],
    resources: { requests: { storage: '1Gi' } },
  };
  store.create('statefulsets', {
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    metadata: { name: 'files', namespace: 'course' },
    spec: {
      replicas: 1,
      serviceName: 'files',
      selector: { matchLabels: labels },
      template: {
        metadata: { labels },
        spec: { containers: [{ name: 'db', image: 'nginx', volumeMounts }] },
      },
      volumeClaimTemplates: [{ metadata: { name: 'data' }, spec }],
    },
  });
  clock.advance(30_000);
  const { nodeName } = store.get('pods', 'course', 'files-0').spec;
  store.create(CLAIMS, {
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: {
      name: SOURCE_CLAIM,
      namespace: 'course',
      annotations: { 'volume.kubernetes.io/selected-node': nodeName },
    },
    spec,
  });
  clock.advance(30_000);
}

/** The cluster before the run, for the recorder and the tests alike. */
export function startBeforeRun(name: Name, { seed, features }) {
  return BackupDriver.start({
    features,
    async prepare(stage) {
      await stage.put('before', 'kept');
      if (name === 'volume-restore') addAppWithReplacedVolume(stage);
    },
    async seed(stage) {
      // The repair role alone cannot change PersistentVolumes.
      const { tokens } = stage.cluster;
      if (name === 'volume-restore') tokens.repair = tokens.admin;
      await seed?.(stage);
    },
  });
}

/** The identifiers that the practice cluster has drawn, and that a run refers to. */
export async function drawnIdentifiers(stage: BackupDriver, name: Name) {
  const ids = uidsOf(stage, [MIDWAY[name].app]);
  for (const { metadata, spec } of stage.world.store.list('persistentvolumes'))
    ids[`volume ${spec.claimRef.name}`] = metadata.uid;
  for (const pod of ['consul-0', 'consul-1', 'consul-2']) {
    const { text } = await stage.ask(pod, '/v1/agent/self');
    ids[`node ${pod}`] = JSON.parse(text).Config.NodeID;
  }
  return ids;
}

/** Replaces these servers, and transfers the leadership to one of them. */
async function replaceFollowers(stage: BackupDriver, pods: string[]) {
  const { store, clock, runtime } = stage.world;
  // A Raft log that is shorter than the recorded one would mean data loss.
  for (let key = 0; key < 20; key++) await stage.put(`${key}`, 'value');
  for (const pod of pods) {
    store.delete('pods', 'course', pod);
    clock.advance(40_000);
  }
  const id = (await drawnIdentifiers(stage, 'upgrade'))[`node ${pods[0]}`];
  await stage.during(
    runtime.proxy('course', pods[0], {
      method: 'POST',
      scheme: 'http',
      port: 8500,
      path: `/v1/operator/raft/transfer-leader?id=${id}`,
      headers: {},
      body: Buffer.alloc(0),
    }),
  );
}

/** Repeats what the released code had done to the cluster. */
async function replay(stage: BackupDriver, name: Name, { written, replaced }) {
  const { store, clock } = stage.world;
  for (const [resource, object] of written) {
    const { namespace, name: objectName } = object.metadata;
    if (!store.get(resource, namespace, objectName))
      store.create(resource, object);
    else
      store.update(resource, namespace, objectName, draft => {
        Object.assign(draft.metadata, object.metadata);
        draft.spec = object.spec;
      });
  }
  clock.advance(1_000);
  if (name === 'rebuild') await stage.killPods(0, 1, 2);
  if (name === 'volume-restore') store.delete(CLAIMS, 'course', SOURCE_CLAIM);
  if (name === 'upgrade') await replaceFollowers(stage, replaced);
}

/** Starts the current backend on `format-<format>-<name>.json`, and on the cluster of that moment. */
export async function startMidway(name: Name, format: number) {
  let recording;
  const stage = await startBeforeRun(name, {
    async seed(driver) {
      const read = async () =>
        readSnapshot(`${format}-${name}`, await drawnIdentifiers(driver, name));
      recording = await read();
      await replay(driver, name, recording);
      const leftMs = Date.parse(recording.at) - driver.now();
      driver.world.clock.advance(Math.max(leftMs, 30_000));
      // The new pods have new identifiers.
      if (recording.replaced.length > 0) recording = await read();
      await loadSnapshot(driver.knex, recording);
    },
  });
  return { stage, recording };
}
