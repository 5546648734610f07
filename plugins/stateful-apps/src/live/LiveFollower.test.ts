import { SteppedClock } from '../__testUtils__/SteppedClock';
import { LiveFollower } from './LiveFollower';
import { LiveSource, Loaded } from './LiveSource';
import { liveReducer, LiveState } from './LiveState';
import { pauseStreams } from '../api/StreamSlots';

type Message =
  | { type: 'data'; data: string; revision: number; lagMs: number }
  | { type: 'heartbeat'; revision: number; lagMs: number; sentAt?: number }
  | { type: 'reload'; revision: number }
  | { type: 'gone'; reason: string; revision: number }
  | { type: 'problem'; message: string; revision: number };

/** A source whose loads and streams the test controls. */
class ControlledSource implements LiveSource<string, Message> {
  loaded: Loaded<string> | Error = {
    data: 'first',
    revision: 1,
    lagMs: 0,
  };
  loads = 0;
  /**
   * Loads wait for this promise, then return the data from when they started.
   */
  held?: Promise<void>;
  refuseStreams?: Error;
  readonly streams: Array<{
    after: number;
    signal: AbortSignal;
    send: (message: Message) => void;
    end: () => void;
  }> = [];

  refusal(error: Error) {
    return error.message === 'too many' ? error.message : undefined;
  }

  async load() {
    this.loads += 1;
    const { loaded } = this;
    await this.held;
    if (loaded instanceof Error) throw loaded;
    return loaded;
  }

  readonly changes = {
    stream: (after: number, signal: AbortSignal) => this.#stream(after, signal),
    apply: (_data: string, message: Message) => message,
  };

  async *#stream(after: number, signal: AbortSignal) {
    if (this.refuseStreams) throw this.refuseStreams;
    const queue: Message[] = [];
    let isOpen = true;
    let wake = () => {};
    const somethingNew = () =>
      new Promise<void>(resolve => {
        wake = resolve;
      });
    const end = () => {
      isOpen = false;
      wake();
    };
    signal.addEventListener('abort', end);
    this.streams.push({
      after,
      signal,
      end,
      send: message => {
        queue.push(message);
        wake();
      },
    });
    while (isOpen || queue.length) {
      const next = queue.shift();
      if (next) yield next;
      else await somethingNew();
    }
  }
}

describe('LiveFollower', () => {
  const clock = new SteppedClock();
  let source: ControlledSource;
  let state: LiveState<string>;
  let stop: AbortController;
  let isHidden = false;
  let onVisibility = new Set<() => void>();

  const last = () => source.streams[source.streams.length - 1];

  async function follow() {
    source = source ?? new ControlledSource();
    state = { status: 'connecting' };
    stop = new AbortController();
    const follower = new LiveFollower<string, Message>({
      source,
      clock,
      visibility: {
        isHidden: () => isHidden,
        onChange: listener => {
          onVisibility.add(listener);
          return () => onVisibility.delete(listener);
        },
      },
      random: () => 1,
      dispatch: event => {
        state = liveReducer(state, event);
      },
    });
    follower.run(stop.signal);
    await clock.advance(0);
    return follower;
  }

  async function setHidden(value: boolean) {
    isHidden = value;
    for (const listener of [...onVisibility]) listener();
    await clock.advance(0);
  }

  beforeEach(() => {
    source = new ControlledSource();
    isHidden = false;
    onVisibility = new Set();
  });

  afterEach(() => stop.abort());

  it('loads, then streams from the loaded revision', async () => {
    await follow();
    expect(state).toMatchObject({ status: 'live', data: 'first' });
    expect(last().after).toBe(1);

    last().send({ type: 'data', data: 'second', revision: 2, lagMs: 0 });
    await clock.advance(0);
    expect(state).toMatchObject({ status: 'live', data: 'second' });
    expect(source.loads).toBe(1);
  });

  it('closes its stream when the streams are paused', async () => {
    await follow();
    const { signal } = last();
    pauseStreams();
    localStorage.clear();
    expect(signal.aborted).toBe(true);
  });

  it('dates the data by the last heartbeat', async () => {
    await follow();
    const start = clock.now();
    await clock.advance(10_000);
    expect(state).toMatchObject({ provenAt: start });
    last().send({ type: 'heartbeat', revision: 1, lagMs: 0 });
    await clock.advance(0);
    expect(state).toMatchObject({ provenAt: start + 10_000 });
  });

  it('dates the data by its own age, not by the arrival of its message', async () => {
    source.loaded = { data: 'first', revision: 1, lagMs: 40_000 };
    await follow();
    const start = clock.now();
    expect(state).toMatchObject({ status: 'live', provenAt: start - 40_000 });
    await clock.advance(10_000);
    last().send({ type: 'heartbeat', revision: 1, lagMs: 50_000 });
    await clock.advance(0);
    expect(state).toMatchObject({ provenAt: start - 40_000 });
    last().send({ type: 'data', data: 'second', revision: 2, lagMs: 0 });
    await clock.advance(0);
    expect(state).toMatchObject({ provenAt: start + 10_000 });
  });

  it('tracks the clock offset while the data is unchanged', async () => {
    const hour = 3_600_000;
    const sent = () => ({ lagMs: 0, sentAt: clock.now() + hour });
    source.loaded = { data: 'first', revision: 1, ...sent() };
    await follow();
    expect(state).toMatchObject({ ahead: hour });
    await clock.advance(15_000);
    last().send({ type: 'heartbeat', revision: 1, ...sent() });
    await clock.advance(0);
    expect(state).toMatchObject({ provenAt: clock.now(), ahead: hour });
  });

  it('keeps streamed changes during a reload', async () => {
    const follower = await follow();
    let answer = () => {};
    source.held = new Promise(resolve => {
      answer = resolve;
    });
    follower.reload(stop.signal);
    last().send({ type: 'data', data: 'second', revision: 2, lagMs: 0 });
    await clock.advance(0);
    answer();
    await clock.advance(0);
    expect(state).toMatchObject({ status: 'live', data: 'second' });

    source.loaded = { data: 'third', revision: 3, lagMs: 0 };
    follower.reload(stop.signal);
    await clock.advance(0);
    expect(state).toMatchObject({ status: 'live', data: 'third' });
  });

  it('treats 25 seconds of silence as a lost stream, and resumes after the last revision', async () => {
    await follow();
    last().send({ type: 'data', data: 'second', revision: 7, lagMs: 0 });
    await clock.advance(24_999);
    expect(state.status).toBe('live');
    await clock.advance(1);
    expect(state).toMatchObject({ status: 'stale', data: 'second' });
    expect(last().signal.aborted).toBe(true);

    await clock.advance(1_000);
    expect(source.streams).toHaveLength(2);
    expect(last().after).toBe(7);
    last().send({ type: 'heartbeat', revision: 7, lagMs: 0 });
    await clock.advance(0);
    expect(state).toMatchObject({ status: 'live', data: 'second' });
  });

  it('waits longer after each failure, up to 30 seconds, and keeps the data', async () => {
    source.loaded = new Error('refused');
    await follow();
    expect(state).toMatchObject({ status: 'failed' });
    const tries: number[] = [];
    for (let i = 0; i < 7; i += 1) {
      const before = clock.now();
      const { loads } = source;
      while (source.loads === loads) await clock.advance(500);
      tries.push(clock.now() - before);
    }
    expect(tries).toEqual([1, 2, 4, 8, 16, 30, 30].map(n => n * 1_000));

    source.loaded = { data: 'first', revision: 1, lagMs: 0 };
    await clock.advance(30_000);
    expect(state).toMatchObject({ status: 'live', data: 'first' });

    last().send({ type: 'problem', message: 'broken', revision: 1 });
    await clock.advance(0);
    expect(state).toMatchObject({ status: 'reconnecting', data: 'first' });
    expect((state as { error: Error }).error.message).toBe('broken');
  });

  it('polls every five seconds if streams are empty, and retries the stream after a minute', async () => {
    source.refuseStreams = new Error('a proxy is in the way');
    await follow();
    expect(state.status).toBe('reconnecting');
    await clock.advance(1_000);
    expect(state.status).toBe('reconnecting');
    await clock.advance(2_000);
    expect(state).toMatchObject({ status: 'live', transport: 'polling' });

    source.loaded = { data: 'second', revision: 2, lagMs: 0 };
    await clock.advance(5_000);
    expect(state).toMatchObject({ data: 'second', transport: 'polling' });

    source.refuseStreams = undefined;
    await clock.advance(60_000);
    expect(source.streams).toHaveLength(1);
    expect(last().after).toBe(2);
  });

  it('polls at once, without an error, if the backend refuses the stream, and reports why', async () => {
    const states: string[] = [];
    source.refuseStreams = new Error('too many');
    await follow();
    const start = source.loads;
    for (let second = 0; second < 30; second += 1) {
      await clock.advance(1_000);
      states.push(state.status);
    }
    expect(new Set(states)).toEqual(new Set(['live']));
    expect(state).toMatchObject({ transport: 'polling', refusal: 'too many' });
    expect(source.loads - start).toBeGreaterThanOrEqual(6);

    source.refuseStreams = undefined;
    await clock.advance(35_000);
    last().send({ type: 'data', data: 'second', revision: 2, lagMs: 0 });
    await clock.advance(0);
    expect(state).toMatchObject({ transport: 'stream', data: 'second' });
    expect(state).toMatchObject({ refusal: undefined });
  });

  it('backs off if loads are refused, and reports why', async () => {
    source.loaded = new Error('too many');
    await follow();
    expect(state).toMatchObject({ status: 'failed', error: source.loaded });
    await clock.advance(10_000);
    expect(source.loads).toBe(4);
  });

  it('closes the stream while the page is hidden, and resumes from the same revision', async () => {
    await follow();
    await setHidden(true);
    expect(last().signal.aborted).toBe(true);
    expect(state).toMatchObject({ status: 'paused', data: 'first' });
    await clock.advance(3_600_000);
    expect(source.streams).toHaveLength(1);

    await setHidden(false);
    expect(source.streams).toHaveLength(2);
    last().send({ type: 'heartbeat', revision: 1, lagMs: 0 });
    await clock.advance(0);
    expect(state).toMatchObject({ status: 'live', data: 'first' });
  });

  it('reloads if the backend cannot resume from the revision', async () => {
    await follow();
    source.loaded = { data: 'anew', revision: 99, lagMs: 0 };
    last().send({ type: 'reload', revision: 50 });
    await clock.advance(1_000);
    expect(state).toMatchObject({ status: 'live', data: 'anew' });
    expect(last().after).toBe(99);
  });

  it('reports a deleted app, and notices when it reappears', async () => {
    await follow();
    source.loaded = new Error('404');
    last().send({ type: 'gone', reason: 'It was deleted.', revision: 2 });
    await clock.advance(5_000);
    expect(state).toMatchObject({ status: 'gone', reason: 'It was deleted.' });

    source.loaded = { data: 'back', revision: 3, lagMs: 0 };
    await clock.advance(4_000);
    expect(state).toMatchObject({ status: 'live', data: 'back' });
  });

  it('stops permanently', async () => {
    await follow();
    stop.abort();
    await clock.advance(100_000);
    expect(last().signal.aborted).toBe(true);
    expect(source.streams).toHaveLength(1);
    expect(onVisibility.size).toBe(0);
  });
});
