import { planRepair } from '@stateful-apps/engine/operations';
import { loadFixture, withSnapshots } from '@stateful-apps/engine/testUtils';
import { RepairHarness } from '../../__testUtils__/RepairHarness';

jest.setTimeout(60_000);

const inputs = withSnapshots(loadFixture('web-two-identities'));
const SNAPSHOT = `volumesnapshots ${inputs.ref.namespace}/www-web-0-new`;

let rig;
beforeAll(async () => {
  rig = await RepairHarness.open(inputs);
});
afterAll(() => rig.close());

it("takes a snapshot without sync, and outlasts the driver's error", async () => {
  const gateway = rig.reset();
  const run = jest
    .spyOn(gateway, 'run')
    .mockRejectedValue(new Error('executable not found'));
  const { steps } = planRepair(inputs, {
    repair: 'snapshot-volumes',
    ordinal: 0,
    name: 'new',
  });
  const id = await rig.approve([steps[0].action]);
  const notes = async () =>
    JSON.stringify((await rig.journal.find(inputs.ref, id)).steps);
  const backend = rig.start();
  await rig.until(() => gateway.objects.has(SNAPSHOT));
  gateway.objects.get(SNAPSHOT).status = { error: { message: 'busy' } };
  await rig.until(
    async () => (await rig.hasEnded(id)) || (await notes()).includes('busy'),
  );
  gateway.objects.get(SNAPSHOT).status = { readyToUse: true };
  expect((await rig.ended(id)).state).toBe('done');
  expect(await notes()).toMatch(/sync could not run.*busy.*Ready to use/);
  expect(run).toHaveBeenCalledTimes(1);
  await rig.stop(backend);
});

async function take(meanwhile) {
  const { steps } = planRepair(inputs, {
    repair: 'snapshot-volumes',
    ordinal: 0,
    name: 'new',
  });
  const id = await rig.approve([steps[0].action]);
  const backend = rig.start();
  await meanwhile?.();
  const run = await rig.ended(id);
  await rig.stop(backend);
  return run.steps[0].notes.at(-1).text;
}

it('finishes once the snapshot is cut, although it is not ready', async () => {
  const { objects } = rig.reset();
  expect(
    await take(async () => {
      await rig.until(() => objects.has(SNAPSHOT));
      objects.get(SNAPSHOT).status = { creationTime: inputs.now };
    }),
  ).toContain('writes can resume');
});

it('leaves another snapshot of that name alone', async () => {
  const { objects, changes } = rig.reset();
  objects.set(SNAPSHOT, { metadata: { ...inputs.ref, uid: 'other' } });
  expect(await take()).toContain('Another VolumeSnapshot');
  expect(changes).toEqual([]);
});
