import { AppStreamMessage } from '@stateful-apps/backstage-plugin-common';
import { makeStatefulSet } from '../__testUtils__/makeStatefulSet';
import { makeView } from '../__testUtils__/makeView';
import { ManualClock } from '../__testUtils__/ManualClock';
import { AppStore } from '../status/AppStore';
import { guardAppStream, ReadableApps } from './guardStreams';

/** Yields a heartbeat every ten seconds of the clock. */
async function* heartbeats(
  clock: ManualClock,
): AsyncGenerator<AppStreamMessage> {
  for (;;) {
    await clock.advance(10_000);
    yield { type: 'heartbeat', revision: 7, asOf: '2026-11-22T10:00:00.000Z' };
  }
}

describe('guardAppStream', () => {
  const clock = new ManualClock();

  it('ends when the credentials expire', async () => {
    const seen: AppStreamMessage[] = [];
    const messages = guardAppStream(heartbeats(clock), {
      clock,
      expiresAt: new Date(clock.now() + 35_000),
      recheck: async () => {},
    });
    for await (const message of messages) seen.push(message);
    expect(seen.map(it => it.type)).toEqual([
      'heartbeat',
      'heartbeat',
      'heartbeat',
      'error',
    ]);
    expect(seen[3]).toEqual({
      type: 'error',
      revision: 7,
      message: 'Your credentials have expired; sign in again.',
    });
  });

  it('rechecks the permission every minute, not for each message', async () => {
    let checks = 0;
    const messages = guardAppStream(heartbeats(clock), {
      clock,
      expiresAt: undefined,
      recheck: async () => {
        checks += 1;
        if (checks === 3) throw new Error('No more.');
      },
    });
    const seen: AppStreamMessage[] = [];
    for await (const message of messages) seen.push(message);
    expect(checks).toBe(3);
    expect(seen).toHaveLength(18);
    expect(seen[17]).toEqual({
      type: 'error',
      revision: 7,
      message: 'No more.',
    });
  });

  it('rechecks within a minute even if the wall clock is set back', async () => {
    const messages = guardAppStream(heartbeats(clock), {
      clock,
      expiresAt: undefined,
      recheck: async () => {
        throw new Error('No more.');
      },
    });
    const seen: AppStreamMessage[] = [];
    for await (const message of messages) {
      if (seen.length === 0) clock.setBack(3_600_000);
      seen.push(message);
    }
    expect(seen).toHaveLength(6);
  });
});

describe('ReadableApps', () => {
  it('recomputes clusters only when an app is added, is removed or gets another decision', () => {
    const store = new AppStore(new ManualClock());
    const put = (name: string) =>
      store.put(makeView({ name }), makeStatefulSet({ name }));
    const first = put('first');
    const readable = new Set(['first']);
    const mayKnow = jest.fn(() => readable.size > 0);
    const scope = {
      readable: ({ view }: typeof first) => readable.has(view.ref.name),
      mayKnow,
    };
    const apps = new ReadableApps(store, scope);
    const turn = (changed: typeof first) => {
      apps.mayRead(changed);
      mayKnow.mockClear();
      const isKnown = apps.mayKnow('one');
      return { isKnown, looks: mayKnow.mock.calls.length };
    };
    expect(turn(first)).toEqual({ isKnown: true, looks: 1 });
    expect(turn(first)).toEqual({ isKnown: true, looks: 0 });
    const second = put('second');
    expect(turn(second)).toEqual({ isKnown: true, looks: 1 });
    readable.clear();
    expect(turn(first)).toEqual({ isKnown: false, looks: 1 });
    expect(turn(first)).toEqual({ isKnown: false, looks: 0 });
    store.remove(second.view.ref, 'Deleted.');
    expect(turn(second)).toEqual({ isKnown: false, looks: 1 });
    expect(apps.replace(scope)).toBe(false);
    expect(turn(first)).toEqual({ isKnown: false, looks: 1 });
  });
});
