import {
  parseConsulInput,
  parseNginxInput,
} from '@stateful-apps/backstage-plugin-common';
import { BackupDriver } from '../__testUtils__/BackupDriver';
import { RepairDriver } from '../__testUtils__/RepairDriver';

jest.setTimeout(600_000);

const ref = { cluster: 'practice', namespace: 'course', name: 'app' };
let stage;

afterEach(() => stage.stop());

const run = async request => stage.ended(await stage.repair(request));
const view = async () => (await stage.api('')).body;
const reached = reason =>
  stage.until(async () => {
    const { verdict } = await view();
    return verdict.reason === reason ? verdict : undefined;
  });
const said = () =>
  stage.statuses.views.map(it => it.verdict.sentence).join('\n');
const stopping = () =>
  stage.until(
    async () =>
      (await stage.pods()).find(it => it.metadata.deletionTimestamp)?.metadata
        .name,
  );

it('reports the course as progress, also on a second backend replica', async () => {
  stage = await BackupDriver.start();
  await stage.addBackend();
  await stage.put('kept', 'value');
  await stage.pass(60_000);
  await stage.killPods(1, 2);
  expect((await reached('QuorumLost')).next.requests).toEqual([
    { repair: 'quorum' },
  ]);
  await stage.repair({ repair: 'quorum' });
  expect(said()).toMatch(
    /^Repairing the quorum, step \d+ of \d+\. The data is saved\./m,
  );
  expect(
    JSON.stringify((await stage.api('/timeline?limit=200')).body),
  ).not.toMatch(/AllLost|RecreatedEmpty/);

  await reached('Healthy');
  await stage.backUp();
  await stage.killPods(0, 1, 2);
  const { backupId } = await stage.until(
    async () => (await stage.list()).recovery,
  );
  expect(
    (await stage.repair({ repair: 'restore', backup: backupId })).state,
  ).toBe('done');
  expect(said()).toContain('The data is not restored yet.');

  await reached('Healthy');
  expect(
    (await stage.repair({ repair: 'add-storage', size: '1Gi' })).state,
  ).toBe('done');
  expect(said()).toMatch(
    /^Moving onto PVCs, step \d+ of \d+\. Clients are served\./m,
  );
});

it('reports an outage that a restart did not cause, with the reason that pagers know', async () => {
  stage = await RepairDriver.start('claim');
  await stage.repair({ repair: 'restart-pod', ordinal: 1 });
  const own = await stopping();
  const pods = (await stage.names()).filter(it => it !== own);
  await stage.act({ kind: 'delete-pods', pods, graceSeconds: 0 });
  expect((await reached('QuorumAway')).sentence).toMatch(
    /Restarting a pod, step \d+ of \d+\. Clients (cannot write|are not served)/,
  );
  await stage.pass(1_000);
  expect((await stage.api('/timeline')).body.items).toContainEqual(
    expect.objectContaining({ reason: 'QuorumAway' }),
  );
});

it('keeps the working pods after two images that crash, and rolls back to them', async () => {
  stage = await RepairDriver.start('claim', 'app', {
    create: parseNginxInput(ref),
  });
  const pods = await stage.pods();
  expect(
    await run({ repair: 'update', settings: { image: 'nginx:stabel' } }),
  ).toMatchObject({
    state: 'stopped',
    why: expect.stringContaining('cannot be pulled'),
  });
  expect(await stage.pods()).toEqual(pods);
  await run({ repair: 'update', settings: { image: 'busybox:latest' } });
  const failed = await run({
    repair: 'update',
    settings: { image: 'alpine:latest' },
  });
  expect(failed.next).toEqual([{ repair: 'roll-back' }]);
  const { verdict, identities } = await view();
  expect(verdict.next).toEqual({
    sentence: expect.stringMatching(/^Keep these pods: app-0\./),
    requests: failed.next,
  });
  expect(identities[0].waitsFor).toContain('keep this pod');
  expect((await run(failed.next[0])).state).toBe('done');
  await reached('Healthy');
  expect((await view()).identities[0].pod.uid).toBe(identities[0].pod.uid);
});

it('keeps a cancelled update in the status until it is finished, also by hand', async () => {
  stage = await RepairDriver.start('claim', 'app', {
    create: parseConsulInput({
      ...ref,
      antiAffinity: { type: 'preferred' },
      tls: false,
      acls: false,
    }),
  });
  const cancelUpdate = async memory => {
    const id = await stage.repair({
      repair: 'update',
      settings: { resources: { limits: { memory } } },
    });
    await stopping();
    await stage.api(`/repairs/${id}/cancel`, {});
    await stage.ended(id);
    await stage.pass(45_000);
    return reached('OperationUnfinished');
  };
  const { sentence, next } = await cancelUpdate('1Gi');
  expect(sentence).toMatch(
    /^Changing the settings stopped at step \d+ of \d+\. Rollouts are paused, with 2 of 3 pods/,
  );
  expect(next.requests.map(it => it.repair)).toEqual(['update', 'roll-back']);
  const finished = await run(next.requests[0]);
  expect(
    finished.plan.steps.filter(it => it.action.type === 'delete-pods'),
  ).toHaveLength(2);
  await reached('Healthy');

  await cancelUpdate('2Gi');
  await stage.act({
    kind: 'patch-set',
    patch: { spec: { updateStrategy: { type: 'RollingUpdate' } } },
  });
  await reached('Healthy');
});

it('reports the rescue pod of an abandoned rebuild, and deletes it', async () => {
  stage = await RepairDriver.start('claim', 'app', {
    create: parseNginxInput(ref),
  });
  const { store } = stage.world;
  const labels = { 'stateful-apps.io/rescue': 'elsewhere' };
  store.create('pods', {
    metadata: { name: 'app-rescue', namespace: 'course', labels },
    spec: { containers: [{ name: 'rescue', image: 'nginx' }] },
  });
  store.update('services', 'course', 'app', ({ spec }) => {
    spec.selector['stateful-apps.io/held'] = 'true';
  });
  await reached('OperationUnfinished');

  store.update('services', 'course', 'app', ({ spec }) => {
    delete spec.selector['stateful-apps.io/held'];
  });
  await stage.pass(30_000);
  const { sentence, next } = (await view()).verdict;
  expect(sentence).toContain('left pod app-rescue');
  expect((await run(next.requests[0])).state).toBe('done');
  await reached('Healthy');
  // The pod has a grace period of one second.
  await stage.pass(5_000);
  expect(store.get('pods', 'course', 'app-rescue')).toBeUndefined();
});
