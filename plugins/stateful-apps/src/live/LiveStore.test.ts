import { SteppedClock } from '../__testUtils__/SteppedClock';
import { LiveStore } from './LiveStore';

describe('LiveStore', () => {
  it('emits only the last change of a burst, and an isolated change at once', async () => {
    const clock = new SteppedClock();
    const store = new LiveStore<number, { revision: number }>({
      clock,
      visibility: { isHidden: () => false, onChange: () => () => {} },
      source: {
        load: async () => ({ data: 1, revision: 1, lagMs: 0 }),
        changes: {
          async *stream(_after, signal) {
            await clock.sleep(1_000, signal);
            for (const revision of [2, 3, 4, 5]) yield { revision };
            await clock.sleep(60_000, signal);
          },
          apply: (_data, { revision }) => ({
            type: 'data',
            data: revision,
            revision,
            lagMs: 0,
          }),
        },
      },
    });
    const told: unknown[] = [];
    store.subscribe(() => {
      const state = store.getState();
      told.push('data' in state && state.data);
    });
    await clock.advance(999);
    told.length = 0;
    await clock.advance(1);
    expect(told).toEqual([2]);
    await clock.advance(49);
    expect(told).toEqual([2]);
    await clock.advance(1);
    expect(told).toEqual([2, 5]);
  });
});
