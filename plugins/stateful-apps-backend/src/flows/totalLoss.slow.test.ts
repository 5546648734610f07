import { DataPlace } from 'practice-cluster';
import { BackupDriver } from '../__testUtils__/BackupDriver';

jest.setTimeout(300_000);

let stage: BackupDriver;

afterEach(() => stage.stop());

async function start(data: DataPlace, hasId: boolean): Promise<void> {
  stage = await BackupDriver.start({
    data,
    prepare({ world: { runtime } }) {
      const proxy = runtime.proxy.bind(runtime);
      runtime.proxy = (namespace, pod, request) =>
        proxy(namespace, pod, {
          ...request,
          path: hasId ? request.path : request.path.replace('/connect/', '/'),
        });
    },
  });
  await stage.put('kept', 'yes');
}

async function restartBackend(): Promise<void> {
  await stage.backends[0].stop();
  await stage.pass(120_000, 10_000);
  await stage.addBackend();
}

async function reasonLater(): Promise<string> {
  await stage.pass(30_000);
  return (await stage.api('')).body.verdict.reason;
}

it.each<[DataPlace, boolean]>([
  ['emptyDir', true],
  ['container', true],
  ['container', false],
])(
  'a loss outlasts a quorum repair and a backup of the empty cluster (%s, ID: %s)',
  async (data, hasId) => {
    await start(data, hasId);
    const { backupId } = await stage.backUp();
    await stage.killPods(0, 1, 2);
    const { verdict } = await stage.verdict('RecreatedEmpty');
    await stage.pass(30_000);
    await stage.killPods(1, 2);

    const { state, plan } = await stage.repair({ repair: 'quorum' });
    expect(state).toBe('done');
    expect(plan.loss.sentence).toContain('lacks all data from before the loss');
    const ofEmpty = await stage.backUp();
    await stage.repair({ repair: 'restore', backup: ofEmpty.backupId! });
    await restartBackend();
    expect(await reasonLater()).toBe('RecreatedEmpty');
    expect((await stage.list()).recovery).toMatchObject({ backupId });
    expect((await stage.api('')).body.verdict.since).toBe(verdict.since);

    await stage.repair({ repair: 'restore', backup: backupId! });
    expect(await reasonLater()).toBe('Healthy');
  },
);

it('a snapshot of an emptied single server ends no loss, nor does its upload, but a restore by hand does', async () => {
  await start('emptyDir', true);
  const consul = (method: string, body = new Uint8Array()) =>
    stage.during(
      stage.world.runtime.proxy('course', `${stage.set}-0`, {
        ...{ method, scheme: 'http', port: 8500, headers: {}, body },
        path: '/v1/snapshot',
      }),
    );
  const { body: saved } = await consul('GET');
  const [container] = stage.world.store.get(
    'statefulsets',
    'course',
    stage.set,
  )!.spec.template.spec.containers;
  const args = container.args.map(it => it.replace(/expect=3/, 'expect=1'));
  const containers = [{ name: container.name, args }];
  const spec = { replicas: 1, template: { spec: { containers } } };
  await stage.act({ kind: 'patch-set', patch: { spec } });
  await stage.killPods(0, 1, 2);
  await stage.verdict('RecreatedEmpty');
  await stage.put('newer', 'yes');
  const { body: ofEmpty } = await consul('GET');
  expect(await reasonLater()).toBe('RecreatedEmpty');
  const { id } = (await stage.api('/backups/upload', Buffer.from(ofEmpty)))
    .body;
  const request = { repair: 'restore', backup: id };
  const { body: plan } = await stage.api(
    `/repair-plan?${new URLSearchParams(request)}`,
  );
  const { body: run } = await stage.api('/repairs', {
    ...{ request, planId: plan.id, expiresAt: plan.expiresAt },
    ...{ name: stage.set, acceptsLoss: true, reason: 'A test.' },
  });
  await stage.until(
    async () => (await stage.api(`/repairs/${run.id}`)).body.state === 'done',
  );
  expect(await reasonLater()).toBe('RecreatedEmpty');

  await consul('PUT', saved);
  expect(await reasonLater()).toBe('Healthy');
  const { items } = (await stage.api('/timeline')).body;
  expect(items.filter(it => it.reason === 'DataRestored')).toHaveLength(1);
});

it('a rebuild to one server without an ID reports no loss, also from its stored run', async () => {
  await start('container', false);
  await stage.killPods(1, 2);
  await stage.verdict('QuorumLost');
  await stage.pass(60_000);
  await stage.act({ kind: 'patch-set', patch: { spec: { replicas: 1 } } });
  await stage.pass(90_000);
  const run = await stage.repair({ repair: 'quorum' });
  expect(run).toMatchObject({
    state: 'done',
    plan: { strategy: 'save-and-rebuild' },
  });
  expect(JSON.stringify(run.steps)).toContain('read through consul-0.');
  expect(await reasonLater()).toBe('Healthy');
  expect(JSON.stringify(stage.notifications)).not.toContain('data was lost');
  const set = stage.world.store.get('statefulsets', 'course', stage.set)!;
  expect(JSON.stringify(set.metadata.annotations ?? {})).not.toContain('loss');

  // 0.8.0 stored the rebuild's empty cluster as a loss.
  await stage.backends[0].stop();
  const row = () =>
    stage.knex('raft_records').where({ set_uid: set.metadata.uid });
  const record = JSON.parse((await row().first()).record);
  const restore = run.plan.steps.findIndex(
    it => it.action?.type === 'restore-snapshot',
  );
  const { highest } = run.plan.loss;
  record.lost = { at: run.steps[restore].startedAt, highest };
  await row().update({ record: JSON.stringify(record) });
  await stage.pass(120_000, 10_000);
  await stage.addBackend();
  expect(await reasonLater()).toBe('Healthy');
});
