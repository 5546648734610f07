import { quorumLostInputs } from '@stateful-apps/engine/testUtils';
import { approvedRun } from '../../__testUtils__/approvedRun';
import { RepairHarness } from '../../__testUtils__/RepairHarness';
import { planOf } from '../../__testUtils__/repairPlans';

const inputs = quorumLostInputs();
const plan = planOf(inputs, [{ type: 'hold-clients', services: ['consul'] }]);

let rig;
beforeEach(async () => {
  rig = await RepairHarness.open(inputs);
});
afterEach(() => rig.close());

const approve = year =>
  rig.journal.add(
    approvedRun(inputs, { plan, approvedAt: `${year}-01-01T00:00:00.000Z` }),
  );

async function finish({ id }) {
  const backend = rig.start();
  const run = await rig.ended(id);
  await rig.stop(backend);
  return run;
}

it.each(['this', 'a later'])(
  'a restored database repeats nothing once %s operation has ended',
  async which => {
    const run = await approve(2026);
    const load = await rig.dump();
    await finish(run);
    if (which === 'a later') await finish(await approve(2027));
    expect(rig.gateway.changes.splice(0)).not.toEqual([]);
    await load();
    expect(await finish(run)).toMatchObject({
      state: 'stopped',
      why: expect.stringContaining(`${which} operation has already ended`),
    });
    expect(rig.gateway.changes).toEqual([]);
    expect((await finish(await approve(2028))).state).toBe('done');
  },
);

it("a backend replica's wrong clock locks no later operation out", async () => {
  await finish(await approve(2099));
  expect((await finish(await approve(2026))).state).toBe('done');
});
