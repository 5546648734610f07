import { AuthorizeResult } from '@backstage/plugin-permission-common';
import { parseNginxInput } from '@stateful-apps/backstage-plugin-common';
import { BackupDriver } from '../__testUtils__/BackupDriver';
import { GatewayClient } from '../gateway/GatewayClient';
import { DefaultClusterWatcher } from '../watch/DefaultClusterWatcher';

jest.setTimeout(240_000);

const OWNER = 'stateful-apps.io/expected-owner';
const SHOP = 'user:default/shop';
const LONG_MS = 100_000;

let stage: BackupDriver;
let saved: any;

async function start(data: 'claim' | 'container' = 'claim'): Promise<void> {
  stage = await BackupDriver.start({
    data,
    prepare: it => it.annotate(OWNER, SHOP),
    entities: [
      {
        apiVersion: 'backstage.io/v1alpha1',
        kind: 'Component',
        metadata: {
          name: 'kv',
          annotations: {
            'stateful-apps.io/statefulset': 'course/consul-persistent',
          },
        },
      },
    ],
  });
  saved = stage.world.store.get('statefulsets', 'course', stage.set);
  await stage.pass(5_000);
}

afterEach(async () => {
  jest.restoreAllMocks();
  await stage.stop();
});

const remove = (options?: object, name = stage.set) =>
  stage.world.store.delete('statefulsets', 'course', name, options);

/** Creates a StatefulSet like the first one. */
function copy(name: string, owner: string, change?: (spec: any) => void) {
  const spec = structuredClone(saved.spec);
  spec.selector.matchLabels.copy = name;
  spec.template.metadata.labels.copy = name;
  change?.(spec);
  stage.world.store.create('statefulsets', {
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    metadata: { name, namespace: 'course', annotations: { [OWNER]: owner } },
    spec,
  } as any);
}

const told = () =>
  stage.notifications.filter(it => it.payload.topic === 'deletion');

async function call(path: string, body?: object) {
  const response = fetch(`${stage.backends[0].url}${path}`, {
    ...(body && { method: 'POST', body: JSON.stringify(body) }),
    headers: { 'Content-Type': 'application/json' },
  });
  return stage.during(response.then(it => it.json()));
}
const ofEntity = () => call('/apps?entityRef=component:default/kv');
const ofPage = (name = 'consul-persistent') =>
  call(`/leftover-claims?cluster=practice&namespace=course&name=${name}`);

function readsAsOwner(owner: string): void {
  stage.policy = () => ({
    result: AuthorizeResult.CONDITIONAL,
    pluginId: 'stateful-apps',
    resourceType: 'stateful-app',
    conditions: {
      rule: 'IS_ENTITY_OWNER',
      resourceType: 'stateful-app',
      params: { claims: [owner] },
    },
  });
}

it('reports a deleted app to those who could read it, and notifies its owners once', async () => {
  await start();
  await stage.addBackend();
  const { backupId } = await stage.backUp();
  remove();
  await stage.pass(50_000);
  expect(told()).toEqual([]);
  await stage.pass(LONG_MS);
  expect(told()).toMatchObject([
    {
      recipients: { entityRef: [SHOP] },
      payload: {
        title: 'course/consul-persistent on practice was deleted',
        description: expect.stringMatching(
          /PVCs: data-consul-persistent-0.*Backups: 1/,
        ),
      },
    },
  ]);

  for (const backend of [...stage.backends]) await backend.stop();
  await stage.addBackend();
  await stage.pass(LONG_MS);
  expect(told()).toHaveLength(1);
  readsAsOwner(SHOP);
  const { deleted, problems } = await ofEntity();
  expect(problems).toBeUndefined();
  expect(deleted).toMatchObject([
    { claims: { length: 3 }, backups: [{ id: backupId }], owners: [SHOP] },
  ]);
  expect((await ofPage()).deleted).toEqual(deleted[0]);
  const ofOwner = () => call(`/apps?owner=${SHOP}`);
  expect((await ofOwner()).deleted).toEqual(deleted);
  const { items } = (await stage.api('/timeline')).body;
  expect(items.filter((it: any) => it.reason === 'SetDeleted')).toMatchObject([
    { at: deleted[0].deletedAt },
  ]);
  readsAsOwner('user:default/other');
  expect((await stage.api('/timeline')).status).toBe(403);
  expect(
    JSON.stringify([await ofEntity(), await ofPage(), await ofOwner()]),
  ).not.toMatch(/deleted|data-consul/);
});

it('notifies of Consul data without a PVC, also if it was deleted while no backend ran', async () => {
  await start('container');
  await stage.backends[0].stop();
  remove();
  await stage.addBackend();
  await stage.pass(LONG_MS);
  expect(told()).toHaveLength(1);
});

it('notifies the last owners of an app whose entity went first', async () => {
  await start();
  stage.annotate('stateful-apps.io/entity', 'component:default/gone');
  stage.annotate(OWNER, '');
  await stage.pass(LONG_MS);
  remove();
  await stage.pass(LONG_MS);
  expect(told()).toMatchObject([{ recipients: { entityRef: [SHOP] } }]);
});

it('notifies an owner that the app got just before its deletion', async () => {
  await start();
  stage.annotate(OWNER, 'user:default/new');
  await stage.pass(2_000);
  remove();
  await stage.pass(LONG_MS);
  expect(told()).toMatchObject([
    { recipients: { entityRef: ['user:default/new'] } },
  ]);
});

it('sends nothing for an app that returns in time', async () => {
  await start();
  remove();
  await stage.pass(30_000);
  expect((await ofEntity()).deleted).toHaveLength(1);
  copy(stage.set, SHOP);
  await stage.pass(LONG_MS);
  expect([told(), (await ofEntity()).deleted]).toEqual([[], undefined]);
});

it('lists orphaned pods, and waits while they run', async () => {
  await start();
  remove({ propagationPolicy: 'Orphan' });
  await stage.pass(LONG_MS);
  expect((await ofPage()).deleted.pods).toHaveLength(3);
  expect(told()).toEqual([]);
  for (const ordinal of [0, 1, 2])
    stage.world.store.delete('pods', 'course', `${stage.set}-${ordinal}`);
  await stage.pass(LONG_MS);
  expect(told()).toHaveLength(1);
});

it('tells each owner of a deleted namespace once, and only of its own apps with data', async () => {
  await start();
  copy('second', SHOP);
  copy('foreign', 'user:default/other');
  copy('stateless', 'user:default/third', spec => {
    delete spec.volumeClaimTemplates;
    spec.template.spec.containers = [{ name: 'main', image: 'nginx' }];
  });
  await stage.pass(20_000);
  remove(undefined, 'second');
  await stage.pass(20_000);
  stage.world.store.delete('namespaces', undefined, 'course');
  await stage.pass(LONG_MS);
  const titles = told().map(({ recipients, payload }) => [
    String((recipients as any).entityRef),
    payload.title,
  ]);
  expect(titles.sort()).toEqual([
    ['user:default/other', 'course/foreign on practice was deleted'],
    [SHOP, '2 apps in course on practice were deleted'],
  ]);
});

it('lists the same remains before and after it deletes an app, and sends nothing', async () => {
  await start();
  const request = parseNginxInput({
    cluster: 'practice',
    namespace: 'course',
    name: 'app',
    replicas: 1,
    volume: { type: 'claim' },
  });
  expect(await call('/create', request)).toMatchObject({ outcome: 'done' });
  stage.world.store.update('statefulsets', 'course', 'app', (set: any) => {
    set.metadata.annotations[OWNER] = SHOP;
  });
  await stage.pass(70_000);
  const { store } = stage.world;
  const volume = store
    .list('persistentvolumes')
    .find((it: any) => /-app-0$/.test(it.spec.claimRef?.name))!.metadata.name;
  store.update('persistentvolumes', undefined, volume, (it: any) => {
    it.spec.persistentVolumeReclaimPolicy = 'Retain';
  });
  await stage.pass(2_000);
  const all = { deleteClaims: true, deleteSecrets: true };
  const preview = await stage.api('/deletion?dryRun=true', all, { app: 'app' });
  const { body } = await stage.api('/deletion', all, { app: 'app' });
  expect(body).toMatchObject({
    outcome: 'done',
    remains: { claims: [], volumes: [volume], pods: [], unknown: [] },
  });
  expect(preview.body.remains).toEqual(body.remains);
  await stage.pass(LONG_MS);
  expect((await ofPage('app')).deleted).toMatchObject(body.remains);
  expect((await call(`/apps?owner=${SHOP}`)).deleted).toBeUndefined();
  expect(told()).toEqual([]);
  const row = await stage.knex('known_apps').where({ name: 'app' }).first();
  expect(row.record).toMatch(/shop.*"hadData":true/);
});

it('lists the backups of an earlier app of its name only to those who may see them', async () => {
  await start();
  const { backupId } = await stage.backUp();
  remove();
  await stage.pass(40_000);
  copy(stage.set, SHOP);
  await stage.pass(10_000);
  remove();
  await stage.pass(5_000);
  readsAsOwner(SHOP);
  expect((await ofPage()).deleted.backups).toMatchObject([{ id: backupId }]);

  copy(stage.set, 'user:default/other');
  await stage.pass(10_000);
  remove();
  await stage.pass(5_000);
  readsAsOwner('user:default/other');
  expect((await ofPage()).deleted.backups).toEqual([]);
  stage.policy = () => ({ result: AuthorizeResult.ALLOW });
  expect((await ofPage()).deleted.backups).toMatchObject([{ id: backupId }]);
});

it('says that PVCs are unknown while they cannot be listed', async () => {
  await start();
  await stage.backends[0].stop();
  remove();
  const list = GatewayClient.prototype.list;
  jest
    .spyOn(GatewayClient.prototype, 'list')
    .mockImplementation(function failClaims(this: GatewayClient, ...request) {
      return request[1] === 'persistentvolumeclaims'
        ? Promise.reject(new Error('Too many requests.'))
        : list.apply(this, request);
    });
  await stage.addBackend();
  await stage.pass(LONG_MS);
  expect(told()).toEqual([]);
  expect(await ofPage()).toMatchObject({
    deleted: { unknown: ['claims'] },
    problems: [expect.stringContaining('was not checked')],
  });
  await stage.until(() => told().length);
  expect(told()[0].payload.description).toMatch(/may remain: PVCs/);
  expect(told()[0].payload.description).not.toMatch(/No remaining/);
});

it('replaces the open alert of a deleted app, and the notice of an app that returns', async () => {
  await start();
  const ofTopic = (topic: string) =>
    stage.notifications.map(it => it.payload).filter(it => it.topic === topic);
  stage.world.store.delete(
    'persistentvolumeclaims',
    'course',
    `data-${stage.set}-0`,
  );
  await stage.until(() => ofTopic('verdict').length);
  remove();
  await stage.pass(LONG_MS);
  expect(ofTopic('verdict').at(-1)).toMatchObject({
    title: expect.stringContaining('ended: the app was deleted'),
    scope: ofTopic('verdict')[0].scope,
  });
  copy(stage.set, SHOP);
  await stage.pass(40_000);
  expect(ofTopic('deletion')).toMatchObject([
    { severity: 'high' },
    {
      title: 'course/consul-persistent on practice exists again',
      scope: ofTopic('deletion')[0].scope,
    },
  ]);
});

it('names an open loss in the notification that replaces its alert', async () => {
  await start();
  const alerts = () =>
    stage.notifications
      .map(it => it.payload)
      .filter(it => it.topic === 'verdict');
  const { store } = stage.world;
  for (const ordinal of [0, 1, 2]) {
    const pod = `${stage.set}-${ordinal}`;
    store.delete('persistentvolumeclaims', 'course', `data-${pod}`);
    store.delete('pods', 'course', pod);
  }
  await stage.until(() => alerts().length);
  await stage.pass(LONG_MS);
  remove();
  await stage.pass(LONG_MS);
  expect(alerts().findLast(it => it.scope === alerts()[0].scope)).toMatchObject(
    {
      title: expect.stringMatching(/was deleted with an open data loss$/),
      severity: 'high',
    },
  );
});

it('forgets an app that only left the watched namespaces', async () => {
  await start();
  jest
    .spyOn(DefaultClusterWatcher.prototype, 'namespaces')
    .mockReturnValue(['elsewhere']);
  remove();
  await stage.pass(LONG_MS);
  expect([told(), (await ofEntity()).deleted]).toEqual([[], undefined]);
});

it('sends nothing while the cluster cannot be read', async () => {
  await start();
  await stage.backends[0].stop();
  jest
    .spyOn(GatewayClient.prototype, 'list')
    .mockRejectedValue(new Error('No route.'));
  await stage.addBackend();
  await stage.pass(LONG_MS);
  expect([told(), (await ofEntity()).deleted]).toEqual([[], undefined]);
});
