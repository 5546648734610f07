import { quorumLostInputs } from '@stateful-apps/engine/testUtils';
import { RepairHarness } from '../../__testUtils__/RepairHarness';

jest.setTimeout(60_000);

const inputs = quorumLostInputs();

let rig;
beforeAll(async () => {
  rig = await RepairHarness.open(inputs);
});
afterAll(() => rig.close());

it('holds a step while the probes stall, but not a rollback', async () => {
  const id = await rig.approve([{ type: 'await', until: 'leader' }]);
  const run = () => rig.journal.find(inputs.ref, id);
  rig.start({
    probeInFull: () => Promise.reject(new Error('Stalled.')),
    decide: ({ steps, isCancelled }) =>
      steps[0].outcome
        ? { move: 'end', state: 'stopped', why: 'Rolled back.' }
        : { move: 'do', step: 0, ...(isCancelled && { why: 'Cancelled.' }) },
  });
  await rig.until(async () => (await run()).why !== undefined);
  expect(await run()).toMatchObject({ state: 'running', why: 'Stalled.' });
  await rig.journal.cancel(id);
  expect((await rig.ended(id)).why).toBe('Rolled back.');
});
