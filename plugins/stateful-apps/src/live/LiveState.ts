/**
 * How the data arrives: by stream, by polling because no stream gets through,
 * or by polling because no stream slot is free (`queued`).
 */
export type Transport = 'stream' | 'polling' | 'queued';

/**
 * `provenAt` is when the data was last known to be current: its arrival time
 * minus its age, in milliseconds on the browser's clock. Add `ahead` to that
 * clock to get the backend's time.
 */
export interface Freshness {
  provenAt: number;
  ahead: number;
}

/**
 * The state of a live source. Once loaded, data is kept through every later
 * error.
 */
export type LiveState<TData> =
  | { status: 'connecting' }
  | { status: 'failed'; error: Error; retryAt: number }
  | ({
      status: 'live';
      data: TData;
      transport: Transport;
      /** Why the backend refused a stream, if it did. */
      refusal?: string;
    } & Freshness)
  | ({ status: 'stale'; data: TData } & Freshness)
  | ({
      status: 'reconnecting';
      data: TData;
      error: Error;
      retryAt: number;
    } & Freshness)
  | ({ status: 'paused'; data: TData } & Freshness)
  | ({ status: 'gone'; reason: string; data?: TData } & Partial<Freshness>);

/** What happens to a {@link LiveState}. */
export type LiveEvent<TData> =
  | ({
      type: 'received';
      data: TData;
      transport: Transport;
      refusal?: string;
    } & Freshness)
  | ({ type: 'heartbeat' } & Freshness)
  | { type: 'silent' }
  | { type: 'lost'; error: Error; retryAt: number }
  | { type: 'paused' }
  | { type: 'gone'; reason: string };

/** The state after an event. */
export function liveReducer<TData>(
  state: LiveState<TData>,
  event: LiveEvent<TData>,
): LiveState<TData> {
  switch (event.type) {
    case 'received':
      return {
        status: 'live',
        data: event.data,
        provenAt: event.provenAt,
        ahead: event.ahead,
        transport: event.transport,
        refusal: event.refusal,
      };
    case 'heartbeat': {
      const kept = keptData(state);
      return kept
        ? {
            status: 'live',
            data: kept.data,
            provenAt: event.provenAt,
            ahead: event.ahead,
            transport: 'stream',
          }
        : state;
    }
    case 'silent': {
      const kept = keptData(state);
      return kept ? { status: 'stale', ...kept } : state;
    }
    case 'lost': {
      // Failing to load a deleted object is not a connection error, so it stays
      // gone until it reappears.
      if (state.status === 'gone') return state;
      const { error, retryAt } = event;
      const kept = keptData(state);
      return kept
        ? { status: 'reconnecting', ...kept, error, retryAt }
        : { status: 'failed', error, retryAt };
    }
    case 'paused': {
      const kept = keptData(state);
      return kept && state.status !== 'gone'
        ? { status: 'paused', ...kept }
        : state;
    }
    case 'gone':
      // The stream said why the object went. Later requests only fail to find it.
      if (state.status === 'gone' && state.data) return state;
      return { status: 'gone', reason: event.reason, ...keptData(state) };
    default:
      return state;
  }
}

function keptData<TData>(
  state: LiveState<TData>,
): ({ data: TData } & Freshness) | undefined {
  if (!('data' in state) || state.data === undefined) return undefined;
  const { provenAt = 0, ahead = 0 } = state;
  return { data: state.data, provenAt, ahead };
}
