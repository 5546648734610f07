import { parseNginxInput } from '@stateful-apps/backstage-plugin-common';
import { RepairDriver } from '../../__testUtils__/RepairDriver';

jest.setTimeout(240_000);

const nginx = (input = {}) =>
  parseNginxInput({
    cluster: 'practice',
    namespace: 'course',
    name: 'app',
    replicas: 1,
    image: 'nginx:stable',
    volume: { type: 'claim' },
    ...input,
  });

let stage;
beforeEach(async () => {
  stage = await RepairDriver.start('claim', 'app', { create: nginx() });
});
afterEach(() => stage.stop());

const run = async request => stage.ended(await stage.repair(request));
const images = async () =>
  (await stage.pods()).map(it => it.spec.containers[0].image);
const set = () => stage.world.store.get('statefulsets', 'course', 'app');

/** Keeps a run waiting for its new pod. */
const slowDown = minReadySeconds =>
  stage.world.store.update('statefulsets', 'course', 'app', draft => {
    draft.spec.minReadySeconds = minReadySeconds;
  });

async function startUpdate(settings = {}) {
  const id = await stage.repair({
    repair: 'update',
    settings: { image: 'nginx:alpine', ...settings },
  });
  stage.statuses.hasFault = true;
  while (set().spec.template.spec.containers[0].image !== 'nginx:alpine')
    await stage.pass(50);
  slowDown(600);
  return id;
}

it('refuses a rerun and a deletion during an update, and finishes all of it later', async () => {
  const id = await startUpdate({ replicas: 2 });
  const refusal = {
    error: { message: expect.stringContaining('operation update is running') },
  };
  expect(await stage.create(nginx())).toMatchObject(refusal);
  expect(
    (
      await stage.api('/deletion', {
        deleteClaims: false,
        deleteSecrets: false,
      })
    ).body,
  ).toMatchObject(refusal);
  await stage.api(`/repairs/${id}/cancel`, {});
  const { next } = await stage.ended(id);
  slowDown(0);
  await run(next[0]);
  expect(await images()).toEqual(['nginx:alpine', 'nginx:alpine']);
});

it('accepts an unchanged rerun during an operation', async () => {
  slowDown(600);
  const id = await stage.repair({ repair: 'restart-pod', ordinal: 0 });
  expect(await stage.create(nginx())).toMatchObject({
    outcome: 'done',
    dryRun: false,
  });
  expect((await stage.api(`/repairs/${id}`)).body.state).toBe('running');
  slowDown(0);
  await stage.ended(id);
});

it('stops an update that another writer has reverted', async () => {
  const { template } = set().spec;
  const id = await startUpdate();
  await stage.write('flux', { spec: { template } });
  expect(await stage.ended(id)).toMatchObject({
    state: 'stopped',
    why: expect.stringContaining('has reverted'),
  });
});

it('rolls back the change before a restart', async () => {
  await run({ repair: 'update', settings: { image: 'nginx:alpine' } });
  await run({ repair: 'restart' });
  const { plan } = await run({ repair: 'roll-back' });
  expect(plan.why).toContain('from nginx:alpine to nginx:stable');
  expect(await images()).toEqual(['nginx:stable']);
});

it('does not roll back to an image that could not be pulled', async () => {
  const { template } = structuredClone(set().spec);
  template.spec.containers[0].image = 'nowhere/nothing:1';
  await stage.write('kubectl', { spec: { template } });
  await stage.pass(30_000);
  expect((await run({ repair: 'roll-back' })).plan.loss).toBeUndefined();
  const { body } = await stage.api('/repair-plan?repair=roll-back');
  expect(body.guards[0].sentence).toContain(
    'nowhere/nothing:1 could not be pulled',
  );
});

it('states no loss for a rescued PVC', async () => {
  stage.world.store.delete('persistentvolumeclaims', 'course', 'html-app-0');
  const plan = await stage.until(async () => {
    const { body } = await stage.api(
      '/repair-plan?repair=rescue-claim&claim=html-app-0',
    );
    return body.refusedBy ? undefined : body;
  });
  expect(plan.steps[0].action.type).toBe('reserve-volume');
  expect(plan.loss).toBeUndefined();
});

it("states the loss of an app that mounts none of its predecessor's PVCs", async () => {
  const loss = async () =>
    (
      await stage.api('/deletion?dryRun=true', {
        deleteClaims: false,
        deleteSecrets: false,
      })
    ).body.loss;
  expect(await loss()).toBeUndefined();
  await stage.api('/deletion', { deleteClaims: false, deleteSecrets: false });
  await stage.pass(40_000);
  await stage.create(nginx({ volume: { type: 'emptyDir' } }));
  expect(await loss()).toContain('mounts no PVC');
});
