import { SteppedClock } from '../__testUtils__/SteppedClock';
import { LiveSource } from './LiveSource';
import { sharedStore } from './LiveStore';

describe('sharedStore', () => {
  const clock = new SteppedClock();
  const visibility = { isHidden: () => false, onChange: () => () => {} };
  const client = {};
  /** The keys of the stores that have an open stream. */
  const streams = new Set<string>();

  function source(name: string): LiveSource<string, { revision: number }> {
    return {
      load: async () => ({ data: name, revision: 1, lagMs: 0 }),
      changes: {
        async *stream(_after, signal) {
          streams.add(name);
          yield { revision: 1 };
          await clock.sleep(60_000, signal);
          streams.delete(name);
        },
        apply: () => ({ type: 'heartbeat', lagMs: 0 }),
      },
    };
  }

  it('opens at most four streams, and polls the other sources until a slot is free', async () => {
    const stores = ['a', 'b', 'c', 'd', 'e', 'f'].map(name =>
      sharedStore(client, name, () => ({
        source: source(name),
        clock,
        visibility,
      })),
    );
    const [leaveFirst, ...leaveOthers] = stores.map(store =>
      store.subscribe(() => {}),
    );
    await clock.advance(0);
    expect([...streams]).toEqual(['a', 'b', 'c', 'd']);
    expect(stores[4].getState()).toMatchObject({
      status: 'live',
      data: 'e',
      transport: 'queued',
    });

    leaveFirst();
    await clock.advance(10_000);
    expect([...streams]).toEqual(['b', 'c', 'd', 'e']);
    expect(stores[4].getState()).toMatchObject({ transport: 'stream' });

    for (const leave of leaveOthers) leave();
    await clock.advance(5_000);
    expect([...streams]).toEqual([]);
  });
});
