import { AppStreamMessage } from '../model';
import { SentAppView } from '../views/sentView';

/** A message of an app's stream as it is sent, with the shortened view. */
export type SentAppStreamMessage =
  | Exclude<AppStreamMessage, { type: 'view' }>
  | { type: 'view'; revision: number; view: SentAppView };

/** `Model`, and a compile error if it lacks or contradicts a field of its schema. */
export type Conforming<Model extends Widened<Schema>, Schema> = Model;

/**
 * A schema without what the model's types deliberately do not express: sets of
 * numbers, the fields of free-form objects, and that `sentAt` is always sent.
 */
export type Widened<T> = T extends number
  ? number
  : T extends Array<infer Item>
    ? Array<Widened<Item>>
    : T extends object
      ? string extends keyof T
        ? object
        : { [K in keyof T as Exclude<K, 'sentAt'>]: Widened<T[K]> }
      : T;
