/**
 * How the data come: by a stream, or asked for again and again, as no stream
 * gets through or as others on the page hold all that there are.
 */
export type Transport = 'stream' | 'polling' | 'queued';

/**
 * Up to when data are proven, by the browser's clock and in milliseconds: when
 * they came, less how old they were then. `ahead` is what is added to that
 * clock to get the backend's.
 */
export interface Freshness {
  provenAt: number;
  ahead: number;
}

/**
 * What is known of something that is followed live. Data once had are kept
 * under every later trouble.
 */
export type LiveState<TData> =
  | { status: 'connecting' }
  | { status: 'failed'; error: Error; retryAt: number }
  | ({
      status: 'live';
      data: TData;
      transport: Transport;
      /** Why the backend refuses a stream, where it does. */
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
      // What is gone stays gone until it is seen again: not finding it is no trouble of the connection.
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
