import { LoggerService } from '@backstage/backend-plugin-api';
import { AppRef } from '@stateful-apps/backstage-plugin-common';
import {
  ANNOTATION_RECREATION,
  StatefulSetFacts,
} from '@stateful-apps/backstage-plugin-common/internal';
import { Clock } from '../lib/clock';
import { OutageLog } from '../lib/database/OutageLog';
import { Origin, Recreations } from './Recreations';

const RETRY_MS = 5_000;

/** Gives one cluster's recreated StatefulSets the identity of their apps. */
export class SetOrigins {
  readonly #origins = new Map<string, Origin | 'none' | 'loading'>();
  readonly #completed = new WeakMap<StatefulSetFacts, StatefulSetFacts>();
  readonly #outage: OutageLog;
  #isStopped = false;

  constructor(
    private readonly options: {
      recreations?: Pick<Recreations, 'claim'>;
      clock: Clock;
      logger: LoggerService;
      /** Called when `isKnown` is worth asking again. */
      onLoaded: (uid: string) => void;
    },
  ) {
    this.#outage = new OutageLog('Recreated StatefulSets', options.logger);
  }

  /** Whether it is known which app the StatefulSet is. If not, this starts to find out. */
  isKnown(ref: AppRef, { uid, annotations }: StatefulSetFacts): boolean {
    const { recreations, clock, onLoaded } = this.options;
    const id = annotations[ANNOTATION_RECREATION];
    if (!id || !recreations) return true;
    if (this.#origins.has(uid)) return this.#origins.get(uid) !== 'loading';
    this.#origins.set(uid, 'loading');
    const report = () => !this.#isStopped && onLoaded(uid);
    recreations.claim(ref, id, uid).then(
      origin => {
        this.#outage.succeeded();
        this.#origins.set(uid, origin ?? 'none');
        report();
      },
      error => {
        this.#outage.failed(error);
        clock.after(RETRY_MS, () => {
          this.#origins.delete(uid);
          report();
        });
      },
    );
    return false;
  }

  /** The facts with their origin. The same facts give the same object, which callers use as a cache key. */
  complete(set: StatefulSetFacts): StatefulSetFacts {
    const origin = this.#origins.get(set.uid);
    if (typeof origin !== 'object') return set;
    const completed = this.#completed.get(set) ?? {
      ...set,
      ...origin,
      recreatedAt: set.creationTimestamp,
    };
    this.#completed.set(set, completed);
    return completed;
  }

  forget(uid: string): void {
    this.#origins.delete(uid);
  }

  stop(): void {
    this.#isStopped = true;
  }
}
