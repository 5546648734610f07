import { AppView } from './view';

/** Nothing has changed. @public */
export type Heartbeat = {
  type: 'heartbeat';
  revision: number;
  asOf: string;
  sentAt?: string;
};

/** The stream ends with this error. @public */
export type StreamError = { type: 'error'; revision: number; message: string };

/**
 * Messages of the event stream of one app. Each carries the revision by which
 * to resume (`?after=`). `asOf` and `sentAt` are as in {@link AppView}.
 *
 * @public
 */
export type AppStreamMessage =
  | { type: 'view'; revision: number; view: AppView }
  | Heartbeat
  | {
      /** The StatefulSet was deleted; the stream ends. */
      type: 'gone';
      revision: number;
      reason: string;
    }
  | StreamError;
