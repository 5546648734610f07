import { nextMove } from '@stateful-apps/engine/operations';
import { quorumLostInputs } from '@stateful-apps/engine/testUtils';
import { approvedRun } from '../../__testUtils__/approvedRun';
import { KillableProcess } from '../../__testUtils__/KillableProcess';
import { RepairHarness } from '../../__testUtils__/RepairHarness';
import { rebuildFrom } from '../../__testUtils__/repairPlans';

const inputs = quorumLostInputs();

jest.setTimeout(60_000);

describe('a step that crashes the backend', () => {
  let rig;

  beforeEach(async () => {
    rig = await RepairHarness.open(inputs);
  });

  afterEach(() => rig.close());

  /** Starts a new backend after each crash, until the repair ends or 8 have crashed. */
  async function runCrashing(id, { method, crashes, decide }) {
    let life;
    let count = 0;
    const original = rig.gateway[method].bind(rig.gateway);
    rig.gateway[method] = (...parameters) => {
      if (crashes(count, ...parameters)) {
        count += 1;
        life.calls = Infinity;
      }
      return original(...parameters);
    };
    const isOver = async () => life.isOver || (await rig.hasEnded(id));
    do {
      life = new KillableProcess(Number.MAX_SAFE_INTEGER);
      rig.start({ life, decide });
      await rig.until(isOver);
    } while (life.isOver && count < 8);
    return { count, run: await rig.journal.find(inputs.ref, id) };
  }

  it('stops the repair after five crashes before the point of no return', async () => {
    const { id } = await rig.journal.add(approvedRun(inputs));
    const { count, run } = await runCrashing(id, {
      method: 'save',
      crashes: () => true,
      decide: nextMove,
    });
    expect(count).toBe(5);
    expect(run).toMatchObject({
      state: 'stopped',
      why: expect.stringMatching(/crashed.* 5 times.*not retried/),
    });
    expect(rig.gateway.changes).toEqual([]);
  });

  it('hands over to an operator after the point of no return', async () => {
    const { count, run } = await runCrashing(
      await rig.approve(rebuildFrom(inputs)),
      {
        method: 'run',
        crashes: (_count, _target, { command }) => command === 'count-keys',
      },
    );
    expect({ count, state: run.state }).toEqual({
      count: 5,
      state: 'needs-person',
    });
  });

  it('is still retried after four crashes', async () => {
    const { count, run } = await runCrashing(
      await rig.approve(rebuildFrom(inputs)),
      { method: 'save', crashes: before => before < 4 },
    );
    expect({ count, state: run.state }).toEqual({ count: 4, state: 'done' });
  });
});
