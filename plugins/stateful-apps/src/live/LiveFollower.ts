import { toError } from '@backstage/errors';
import { Clock, Visibility, whenVisible } from './browser';
import { LiveSource, Loaded, SendTime } from './LiveSource';
import { Freshness, LiveEvent, Transport } from './LiveState';
import { childController, withIdleTimeout } from './signals';
import { StreamSlots } from '../api/StreamSlots';

/** The backend sends a heartbeat well within this time. */
const SILENCE_LIMIT_MS = 25_000;
const MIN_RETRY_MS = 1_000;
const MAX_RETRY_MS = 30_000;
const POLL_MS = 5_000;
/** For how long to poll before a stream is tried again. */
const POLL_FOR_MS = 60_000;
/** This many empty streams in a row mean that a proxy is blocking streams. */
const MAX_EMPTY_STREAMS = 2;

type Changes<TData, TMessage extends { revision: number }> = NonNullable<
  LiveSource<TData, TMessage>['changes']
>;

export interface LiveFollowerOptions<
  TData,
  TMessage extends { revision: number },
> {
  source: LiveSource<TData, TMessage>;
  /** Stream slots shared with other followers. Default: one slot of its own. */
  slots?: StreamSlots;
  clock: Clock;
  visibility: Visibility;
  /** Between 0 and 1; spreads the retries of many browsers. */
  random: () => number;
  dispatch: (event: LiveEvent<TData>) => void;
}

/**
 * Loads, then follows the stream: reconnects with back-off from the revision
 * it has, polls where streams do not get through, pauses while the page is
 * hidden.
 */
export class LiveFollower<TData, TMessage extends { revision: number }> {
  readonly #options: LiveFollowerOptions<TData, TMessage>;
  readonly #slots: StreamSlots;
  /** For each pending reload, the messages streamed since it started. */
  readonly #reloads = new Set<TMessage[]>();
  #known?: { data: TData; revision: number };
  #failures = 0;
  #emptyStreams = 0;
  #pollUntil = 0;
  #refusal?: string;

  constructor(options: LiveFollowerOptions<TData, TMessage>) {
    this.#options = options;
    this.#slots = options.slots ?? new StreamSlots(1);
  }

  /** Runs until the signal is aborted. Never rejects. */
  async run(signal: AbortSignal): Promise<void> {
    const { clock, visibility, dispatch } = this.#options;
    while (!signal.aborted) {
      if (visibility.isHidden()) dispatch({ type: 'paused' });
      await whenVisible(visibility, signal);
      const { controller: turn, release } = childController(signal);
      const unsubscribe = visibility.onChange(() => turn.abort());
      const wait = await this.#attempt(turn);
      await clock.sleep(wait, turn.signal);
      unsubscribe();
      release();
    }
  }

  /** Reloads without interrupting the stream. Never rejects. */
  async reload(signal: AbortSignal): Promise<void> {
    const { source, clock } = this.#options;
    const updates: TMessage[] = [];
    this.#reloads.add(updates);
    try {
      const loaded = await source.load(signal);
      // A newer load has cleared this reload from the set.
      if (signal.aborted || !this.#reloads.has(updates)) return;
      this.#receive(this.#withUpdates(loaded, updates), 'stream');
    } catch (error) {
      if (!signal.aborted) this.#report(toError(error), clock.now());
    } finally {
      this.#reloads.delete(updates);
    }
  }

  /**
   * Replays the streamed messages on a load, which can be older than they are.
   * The stream does not repeat them.
   */
  #withUpdates(
    loaded: Loaded<TData>,
    updates: readonly TMessage[],
  ): Loaded<TData> {
    const { changes } = this.#options.source;
    return updates.reduce<Loaded<TData>>((result, message) => {
      const step = changes?.apply(result.data, message);
      return step?.type === 'data'
        ? { ...result, data: step.data, revision: message.revision }
        : result;
    }, loaded);
  }

  /**
   * Makes one attempt. Returns the milliseconds to wait before the next
   * attempt.
   */
  async #attempt(turn: AbortController): Promise<number> {
    const { signal } = turn;
    const { source, clock } = this.#options;
    const { changes } = source;
    const mayStream = changes && clock.now() >= this.#pollUntil;
    const leaveSlot = mayStream
      ? this.#slots.take(() => turn.abort())
      : undefined;
    try {
      if (changes && leaveSlot) {
        if (!this.#known) await this.#load(signal, 'stream');
        return await this.#stream(changes, signal);
      }
      await this.#load(signal, mayStream ? 'queued' : 'polling');
      return source.pollMs ?? POLL_MS;
    } catch (error) {
      if (signal.aborted) return 0;
      this.#failures += 1;
      const wait = this.#retryDelay();
      this.#report(toError(error), clock.now() + wait);
      return wait;
    } finally {
      leaveSlot?.();
    }
  }

  /**
   * Follows the stream until it ends. A refusal is not an error: polling starts
   * at once.
   */
  async #stream(
    changes: Changes<TData, TMessage>,
    signal: AbortSignal,
  ): Promise<number> {
    const { source, clock } = this.#options;
    try {
      await this.#follow(changes, signal);
      return MIN_RETRY_MS;
    } catch (error) {
      this.#refusal = source.refusal?.(toError(error));
      if (this.#refusal === undefined) throw error;
      this.#pollUntil = clock.now() + POLL_FOR_MS;
      return 0;
    }
  }

  #report(error: Error, retryAt: number): void {
    const { source, dispatch } = this.#options;
    const reason = source.goneReason?.(error);
    if (reason === undefined) {
      dispatch({ type: 'lost', error, retryAt });
    } else {
      this.#known = undefined;
      dispatch({ type: 'gone', reason });
    }
  }

  async #load(signal: AbortSignal, transport: Transport): Promise<void> {
    const loaded = await this.#options.source.load(signal);
    this.#failures = 0;
    this.#reloads.clear();
    this.#receive(loaded, transport);
  }

  async #follow(
    changes: Changes<TData, TMessage>,
    signal: AbortSignal,
  ): Promise<void> {
    const { clock, dispatch } = this.#options;
    const { controller, release } = childController(signal);
    let hasMessages = false;
    const onSilent = () => {
      dispatch({ type: 'silent' });
      controller.abort();
    };
    try {
      const after = this.#known?.revision ?? 0;
      const messages = changes.stream(after, controller.signal);
      const limits = { clock, limitMs: SILENCE_LIMIT_MS, onSilent };
      for await (const message of withIdleTimeout(messages, limits)) {
        hasMessages = true;
        this.#refusal = undefined;
        this.#accept(changes, message);
        if (!this.#known) return;
      }
    } finally {
      release();
      controller.abort();
      if (!signal.aborted) this.#countEmptyStream(hasMessages);
    }
  }

  /** Applies a message. Clears the known data if it must be reloaded. */
  #accept(changes: Changes<TData, TMessage>, message: TMessage): void {
    const { dispatch } = this.#options;
    if (!this.#known) return;
    const { revision } = message;
    const step = changes.apply(this.#known.data, message);
    switch (step.type) {
      case 'data':
        this.#receive({ ...step, revision }, 'stream');
        for (const updates of this.#reloads) updates.push(message);
        break;
      case 'heartbeat':
        this.#known = { ...this.#known, revision };
        dispatch({ type: 'heartbeat', ...this.#freshnessOf(step) });
        break;
      case 'problem':
        throw new Error(step.message);
      case 'gone':
        dispatch({ type: 'gone', reason: step.reason });
        this.#known = undefined;
        break;
      case 'unknown':
        break;
      default:
        this.#known = undefined;
    }
    this.#failures = 0;
  }

  #receive(loaded: Loaded<TData>, transport: Transport): void {
    const { data, revision } = loaded;
    this.#known = { data, revision };
    this.#options.dispatch({
      type: 'received',
      data,
      transport,
      refusal: this.#refusal,
      ...this.#freshnessOf(loaded),
    });
  }

  #freshnessOf({ lagMs, sentAt }: SendTime): Freshness {
    const now = this.#options.clock.now();
    return { provenAt: now - lagMs, ahead: (sentAt ?? now) - now };
  }

  #countEmptyStream(hasMessages: boolean): void {
    this.#emptyStreams = hasMessages ? 0 : this.#emptyStreams + 1;
    if (this.#emptyStreams < MAX_EMPTY_STREAMS) return;
    // After the polling period, one more empty stream is enough to resume
    // polling.
    this.#emptyStreams = MAX_EMPTY_STREAMS - 1;
    this.#pollUntil = this.#options.clock.now() + POLL_FOR_MS;
  }

  #retryDelay(): number {
    const exponential = MIN_RETRY_MS * 2 ** Math.min(this.#failures - 1, 10);
    const longest = Math.min(exponential, MAX_RETRY_MS);
    return Math.max(MIN_RETRY_MS, longest * (0.5 + this.#options.random() / 2));
  }
}
