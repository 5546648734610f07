import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { consulRequest, nginxRequest } from '../__testUtils__/createRequests';
import { startCreationService } from '../__testUtils__/startCreationService';
import { deleteApp } from './deleteApp';

const OURS = {
  'app.kubernetes.io/managed-by': 'stateful-apps',
  'app.kubernetes.io/instance': 'consul',
};
const KEEP = { deleteClaims: false, deleteSecrets: false };
const ALL = { deleteClaims: true, deleteSecrets: true };

// Starting a backend takes seconds on a busy machine.
jest.setTimeout(60_000);

describe('deleting apps', () => {
  let creator: Awaited<ReturnType<typeof startCreationService>>;

  beforeEach(async () => {
    creator = await startCreationService();
    // The in-memory cluster has no StorageClass, so the PVC template is added afterwards.
    await creator.create(consulRequest({ persistence: { type: 'emptyDir' } }));
    const { spec } = creator.cluster.find('statefulsets', 'consul', 'course');
    const pod = spec.template.spec;
    pod.volumes = pod.volumes.filter(it => it.name !== 'data');
    spec.volumeClaimTemplates = [{ metadata: { name: 'data' }, spec: {} }];
    for (const ordinal of [0, 1]) {
      creator.cluster.put('persistentvolumeclaims', {
        kind: 'PersistentVolumeClaim',
        metadata: {
          name: `data-consul-${ordinal}`,
          namespace: 'course',
          labels: OURS,
        },
      });
    }
    // Objects of another app, and objects that this plugin did not create.
    creator.cluster.put('secrets', {
      kind: 'Secret',
      metadata: { name: 'consul-other', namespace: 'course' },
    });
    creator.cluster.writes.length = 0;
  });

  afterEach(() => creator.stop());

  it('lists VolumeSnapshots as kept', async () => {
    const result = await deleteApp({
      gateway: creator.cluster,
      request: { ref: consulRequest().ref, ...ALL },
      snapshots: ['data-consul-0-first'],
      dryRun: true,
    });
    expect(changed(result, 'kept')).toEqual([
      'VolumeSnapshot data-consul-0-first',
    ]);
    expect(result.loss).toContain('VolumeSnapshots are kept');
  });

  it('deletes nothing while Argo CD could prune the kept PVCs', async () => {
    const { metadata } = creator.cluster.find(
      'statefulsets',
      'consul',
      'course',
    );
    metadata.managedFields = [{ manager: 'argocd-controller' }];
    const { failure } = await deleteApp({
      gateway: creator.cluster,
      request: { ref: consulRequest().ref, ...KEEP },
      dryRun: false,
    });
    expect(failure.next).toContain(
      'annotate persistentvolumeclaim/data-consul-0 persistentvolumeclaim/data-consul-1 --overwrite',
    );
    expect(creator.cluster.writes).toEqual([]);
  });

  function standing(): string[] {
    return [...creator.cluster.objects.keys()].sort();
  }

  function changed(body: any, change: string): string[] {
    return body.changes
      .filter((it: any) => it.change === change)
      .map(({ object }: any) => `${object.kind} ${object.name}`);
  }

  it('deletes the StatefulSet first, keeps PVCs and Secrets, and lists them', async () => {
    const { body } = await creator.remove('consul', KEEP);
    expect(body).toMatchObject({ dryRun: false, outcome: 'done' });
    expect(changed(body, 'deleted')).toEqual([
      'StatefulSet consul',
      'PodDisruptionBudget consul',
      'Service consul',
      'Service consul-client',
      'RoleBinding consul',
      'Role consul',
      'ServiceAccount consul',
    ]);
    expect(changed(body, 'kept')).toEqual([
      'Secret consul-acl',
      'Secret consul-ca',
      'Secret consul-gossip',
      'Secret consul-tls',
      'PersistentVolumeClaim data-consul-0',
      'PersistentVolumeClaim data-consul-1',
    ]);
    expect(creator.cluster.writes[0]).toMatchObject({
      verb: 'delete',
      resource: 'statefulsets',
    });
    expect(standing()).toEqual([
      'namespaces /course',
      'persistentvolumeclaims course/data-consul-0',
      'persistentvolumeclaims course/data-consul-1',
      'secrets course/consul-acl',
      'secrets course/consul-ca',
      'secrets course/consul-gossip',
      'secrets course/consul-other',
      'secrets course/consul-tls',
    ]);
  });

  it('deletes only its own PVCs and Secrets on request', async () => {
    const { body } = await creator.remove('consul', ALL);
    expect(changed(body, 'kept')).toEqual([]);
    expect(standing()).toEqual([
      'namespaces /course',
      'secrets course/consul-other',
    ]);
  });

  it('reuses the same keys when the app is recreated', async () => {
    const key = creator.cluster.find('secrets', 'consul-gossip', 'course').data;
    await creator.remove('consul', KEEP);
    const { body } = await creator.create(consulRequest());
    expect(body.outcome).toBe('done');
    expect(
      creator.cluster.find('secrets', 'consul-gossip', 'course').data,
    ).toEqual(key);
  });

  it('deletes nothing in a dry run, and reports the same changes', async () => {
    const before = standing();
    const tried = await creator.remove('consul', KEEP, true);
    expect(standing()).toEqual(before);
    const done = await creator.remove('consul', KEEP);
    expect(tried.body).toEqual({ ...done.body, dryRun: true });
  });

  it('keeps a StatefulSet that this plugin did not create', async () => {
    creator.cluster.put('statefulsets', {
      kind: 'StatefulSet',
      metadata: { name: 'theirs', namespace: 'course' },
      spec: {},
    });
    const { body } = await creator.remove('theirs', ALL);
    expect(body).toMatchObject({
      outcome: 'failed',
      changes: [],
      failure: {
        object: { kind: 'StatefulSet', name: 'theirs' },
        message: expect.stringMatching(/does not belong to the app theirs/),
      },
    });
    expect(creator.cluster.writes).toEqual([]);
  });

  it('keeps a StatefulSet whose deletion would delete its PVCs', async () => {
    const set = creator.cluster.find('statefulsets', 'consul', 'course');
    set.spec.persistentVolumeClaimRetentionPolicy = { whenDeleted: 'Delete' };
    const { body } = await creator.remove('consul', KEEP);
    expect(body.failure.message).toMatch(/would also delete its PVCs/);
    expect(creator.cluster.writes).toEqual([]);
    const all = await creator.remove('consul', ALL);
    expect(all.body.outcome).toBe('done');
  });

  describe('with data that no PVC keeps', () => {
    async function removeOnlyWithDeleteData(name: string, choices: object) {
      creator.cluster.writes.length = 0;
      for (const dryRun of [true, false]) {
        const { body } = await creator.remove(name, choices, dryRun);
        expect(body).toMatchObject({
          outcome: 'failed',
          changes: [],
          failure: {
            message: expect.stringContaining(`Deleting ${name} destroys`),
            next: expect.stringContaining('set deleteData'),
          },
        });
      }
      expect(creator.cluster.writes).toEqual([]);
      const { body } = await creator.remove(name, {
        ...choices,
        deleteData: true,
      });
      return body;
    }

    it.each([
      ['none', KEEP],
      ['emptyDir', ALL],
    ])(
      'requires deleteData for persistence %s and %j',
      async (type, choices) => {
        const request = consulRequest({ persistence: { type } });
        await creator.create({
          ...request,
          ref: { ...request.ref, name: 'other' },
        });
        const { outcome } = await removeOnlyWithDeleteData('other', choices);
        expect(outcome).toBe('done');
      },
    );

    it('requires it for inline pages', async () => {
      await creator.create(nginxRequest());
      const { outcome } = await removeOnlyWithDeleteData('web', KEEP);
      expect(outcome).toBe('done');
    });

    it('requires it if the only PVC is for other files, and keeps the PVCs', async () => {
      const { spec } = creator.cluster.find('statefulsets', 'consul', 'course');
      spec.volumeClaimTemplates[0].metadata.name = 'logs';
      spec.template.spec.volumes.push({ name: 'data', emptyDir: {} });
      expect(
        changed(await removeOnlyWithDeleteData('consul', KEEP), 'kept'),
      ).toContain('PersistentVolumeClaim data-consul-0');
    });

    it('requires it for a Terminating PVC', async () => {
      const { metadata } = creator.cluster.find(
        'persistentvolumeclaims',
        'data-consul-0',
        'course',
      );
      metadata.deletionTimestamp = '2026-11-22T10:00:00Z';
      const { outcome } = await removeOnlyWithDeleteData('consul', KEEP);
      expect(outcome).toBe('done');
    });

    it('needs none for generated pages', async () => {
      await creator.create(nginxRequest({ html: { source: 'generated' } }));
      expect((await creator.remove('web', KEEP)).body.outcome).toBe('done');
    });
  });

  it('stops when the API server refuses, and continues on the next request', async () => {
    creator.cluster.onWrite = async ({ resource }) => {
      if (resource === 'roles') {
        throw new GatewayError('forbidden', 'roles is forbidden');
      }
    };
    const { body } = await creator.remove('consul', KEEP);
    expect(body).toMatchObject({
      outcome: 'failed',
      failure: {
        object: { kind: 'Role', name: 'consul' },
        message: 'roles is forbidden',
        next: expect.stringMatching(
          /docs\/rbac\/create\.yaml.*Repeat the request/,
        ),
      },
    });
    creator.cluster.onWrite = async () => {};
    const again = await creator.remove('consul', KEEP);
    expect(changed(again.body, 'deleted')).toEqual([
      'Role consul',
      'ServiceAccount consul',
    ]);
  });

  it('does not delete an object that has taken the name of the one it found', async () => {
    creator.cluster.onWrite = async ({ resource }) => {
      if (resource !== 'services') return;
      creator.cluster.find('services', 'consul', 'course').metadata.uid = 'new';
    };
    const { body } = await creator.remove('consul', KEEP);
    expect(body.failure.object).toMatchObject({
      kind: 'Service',
      name: 'consul',
    });
    expect(creator.cluster.find('services', 'consul', 'course')).toBeDefined();
  });

  it('reports an app that does not exist', async () => {
    const { status, body } = await creator.remove('nothing', KEEP);
    expect(status).toBe(404);
    expect(body.error.message).toMatch(/course\/nothing on one was not found/);
  });

  it('deletes nothing if it cannot list the objects', async () => {
    creator.cluster.listObjects = async () => {
      throw new GatewayError('unreachable', 'Nobody answers.');
    };
    const { status, body } = await creator.remove('consul', KEEP);
    expect(status).toBe(503);
    expect(body.error.message).toMatch(
      /Cannot read the objects .*: Nobody answers/,
    );
    expect(creator.cluster.writes).toEqual([]);
  });
});
