import { parseNginxInput } from '@stateful-apps/backstage-plugin-common';
import { RepairDriver } from '../__testUtils__/RepairDriver';
import { FleetController } from '../status/FleetController';

jest.setTimeout(240_000);

const create = parseNginxInput({
  cluster: 'practice',
  namespace: 'course',
  name: 'app',
  replicas: 1,
  volume: { type: 'claim' },
});
const ALL = { deleteClaims: true, deleteSecrets: true };

let stage;
beforeEach(async () => {
  stage = await RepairDriver.start('claim', 'app', { create });
});
afterEach(() => stage.stop());

async function recreate() {
  await stage.pass(70_000);
  expect(await stage.create(create)).toMatchObject({ outcome: 'done' });
}

async function isLossReported() {
  const { verdict } = await stage.until(async () => {
    const { body } = await stage.api('');
    return body.set?.readyReplicas === 1 && body.verdict.state !== 'unknown'
      ? body
      : undefined;
  }, 'a ready app');
  return verdict.reason === 'VolumeLost';
}

it('reports the PVCs of a recreated app, unless the plugin deleted them', async () => {
  const isGone = jest.spyOn(FleetController.prototype, 'isGone');
  const wasGone = () => isGone.mock.results.some(it => it.value);
  await stage.pass(60_000);
  expect(wasGone()).toBe(false);
  expect((await stage.api('/deletion', ALL)).body.outcome).toBe('done');
  await recreate();
  expect(wasGone()).toBe(true);
  expect(await isLossReported()).toBe(false);

  const { body } = await stage.api('/deletion', {
    ...ALL,
    deleteClaims: false,
  });
  const { object } = body.changes.find(it => it.change === 'kept');
  expect((await stage.api('/deletion?dryRun=true', ALL)).body.dryRun).toBe(
    true,
  );
  stage.world.store.delete('persistentvolumeclaims', 'course', object.name);
  await recreate();
  expect(await isLossReported()).toBe(true);
  await stage.restartBackend();
  expect(await isLossReported()).toBe(true);
});
