/** When a message was sent, and how old its data was then. */
export interface SendTime {
  lagMs: number;
  /** Milliseconds on the backend's clock, if the backend reports the time. */
  sentAt?: number;
}

/** The result of a load. */
export interface Loaded<TData> extends SendTime {
  data: TData;
  revision: number;
}

/** What a message of a stream does to the data. */
export type LiveStep<TData> =
  | ({ type: 'data'; data: TData } & SendTime)
  | ({ type: 'heartbeat' } & SendTime)
  | { type: 'reload' }
  | { type: 'gone'; reason: string }
  | { type: 'problem'; message: string }
  /**
   * A message type from a newer backend. It changes neither the data nor its
   * age.
   */
  | { type: 'unknown' };

/** A source of live data: one full load, then a stream of changes. */
export interface LiveSource<TData, TMessage extends { revision: number }> {
  load(signal: AbortSignal): Promise<Loaded<TData>>;
  /** Omit this for a source without a stream, which is polled instead. */
  changes?: {
    stream(after: number, signal: AbortSignal): AsyncIterable<TMessage>;
    apply(data: TData, message: TMessage): LiveStep<TData>;
  };
  /**
   * The reason, if the error means that the stream was refused. The source is
   * then polled.
   */
  refusal?(error: Error): string | undefined;
  /**
   * The reason, if the error means that the object does not exist. Loading
   * continues in case it reappears.
   */
  goneReason?(error: Error): string | undefined;
  /** Milliseconds between loads while there is no stream. */
  pollMs?: number;
}

/**
 * When the backend sent data, and how old the data was then. Both timestamps
 * come from the backend, because the browser's clock can be hours off. Without
 * `sentAt`, the data counts as new.
 */
export function sendTimeOf(message: {
  asOf: string;
  sentAt?: string;
}): SendTime {
  const sentAt = Date.parse(message.sentAt ?? message.asOf);
  const lag = sentAt - Date.parse(message.asOf);
  return { lagMs: lag > 0 ? lag : 0, sentAt };
}
