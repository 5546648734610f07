/** When something was sent, and how old it was then. */
export interface SendTime {
  lagMs: number;
  /** By the backend's clock, in milliseconds; left out where it does not tell. */
  sentAt?: number;
}

/** Data as they came. */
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
  /** A message of a later version: it proves nothing and changes nothing. */
  | { type: 'unknown' };

/** Where live data come from: first loaded whole, then followed. */
export interface LiveSource<TData, TMessage extends { revision: number }> {
  load(signal: AbortSignal): Promise<Loaded<TData>>;
  /** Left out where there is no stream: then it is loaded again and again. */
  changes?: {
    stream(after: number, signal: AbortSignal): AsyncIterable<TMessage>;
    apply(data: TData, message: TMessage): LiveStep<TData>;
  };
  /** Why a stream is refused that others have, where an error says so; it is polled meanwhile. */
  refusal?(error: Error): string | undefined;
  /** Why what is followed is not there, where an error says so; it is looked for on. */
  goneReason?(error: Error): string | undefined;
  /** Milliseconds between loads while there is no stream. */
  pollMs?: number;
}

/**
 * When the backend sent data, and how old they were then. Both instants are of
 * its clock; that of the browser may be hours off. A backend that does not tell
 * when it sent them is taken to have had them new.
 */
export function sendTimeOf(told: { asOf: string; sentAt?: string }): SendTime {
  const sentAt = Date.parse(told.sentAt ?? told.asOf);
  const lag = sentAt - Date.parse(told.asOf);
  return { lagMs: lag > 0 ? lag : 0, sentAt };
}
