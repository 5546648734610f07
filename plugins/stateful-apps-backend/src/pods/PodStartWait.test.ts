import { UnconfirmedError } from '../lib/errors';
import { PodStartWait } from './PodStartWait';

const START = Date.parse('2026-11-22T10:00:00Z');
const metadata = { name: 'db-rescue', namespace: 'course', uid: 'rescue' };
const message = '0/3 nodes are available: 3 Insufficient memory.';
const condition = { type: 'PodScheduled', reason: 'Unschedulable', message };
const UNSCHEDULED = {
  metadata,
  spec: {},
  status: { phase: 'Pending', conditions: [{ ...condition, status: 'False' }] },
};
const PLACED = { metadata, spec: { nodeName: 'new' }, status: {} };

/** Polls each minute, and returns the minute and the reason of the end. */
async function play(podAt, reasons = {}, more = {}) {
  let minute = 0;
  const events = () =>
    Object.entries(reasons)
      .filter(([, at]) => at <= minute)
      .map(([reason, at]) => ({
        reason,
        message: reason,
        involved: metadata,
        lastTimestamp: new Date(START + at * 60_000).toISOString(),
      }));
  const note = jest.fn();
  const wait = new PodStartWait({
    clock: {
      elapsed: () => minute * 60_000,
      now: () => START + minute * 60_000,
    },
    inputs: () => ({ events: events() }),
    note,
    ...more,
  });
  for (; ; minute++) {
    const why = await wait.whyOver(podAt(minute));
    if (why) return { minute, why, notes: note.mock.calls.map(it => it[0]) };
  }
}

describe('a temporary pod', () => {
  it.each([
    [{}, 10],
    [{ TriggeredScaleUp: 1 }, 17],
    [{ TriggeredScaleUp: 1, NotTriggerScaleUp: 4 }, 4],
  ])('without a node, after %j, ends in minute %i', async (reasons, minute) => {
    const end = await play(() => UNSCHEDULED, reasons);
    expect(end.minute).toBe(minute);
    expect(end.why).toContain(message);
    expect(end.notes[0]).toMatch(/waits up to 10 minutes for a node/);
  });

  it('has its time to start after the node has come', async () => {
    const end = await play(minute => (minute < 8 ? UNSCHEDULED : PLACED));
    expect(end.minute).toBe(11);
  });

  it('hands a cancellation to the runner', async () => {
    await expect(
      play(() => UNSCHEDULED, {}, { isCancelled: async () => true }),
    ).rejects.toThrow(UnconfirmedError);
  });
});
