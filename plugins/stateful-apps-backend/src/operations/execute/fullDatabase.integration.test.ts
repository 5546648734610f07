import { nextMove } from '@stateful-apps/engine/operations';
import { quorumLostInputs } from '@stateful-apps/engine/testUtils';
import { randomBytes } from 'node:crypto';
import { approvedRun } from '../../__testUtils__/approvedRun';
import { RepairHarness } from '../../__testUtils__/RepairHarness';

const MIB = 1024 ** 2;

jest.setTimeout(60_000);

it("stops without changes if Backstage's database fills up before the data is saved", async () => {
  const inputs = quorumLostInputs();
  const rig = await RepairHarness.open(inputs);
  try {
    const { gateway, journal } = rig;
    gateway.save = async function* save() {
      yield randomBytes(4 * MIB);
    };
    await rig.leaveRoom(MIB);
    const { id } = await journal.add(approvedRun(inputs));
    rig.start({ decide: nextMove });
    const { state, why, steps } = await rig.ended(id);
    expect({ state, why }).toEqual({
      state: 'stopped',
      why: "Cannot write consul-0-data.tar.gz to Backstage's database: database or disk is full.",
    });
    expect(steps.map(({ outcome }) => outcome)).toEqual([
      'failed',
      ...steps.slice(1).map(() => undefined),
    ]);
    expect(gateway.changes).toEqual([]);
  } finally {
    await rig.close();
  }
});
