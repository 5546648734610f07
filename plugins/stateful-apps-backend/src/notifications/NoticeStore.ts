import {
  AppRef,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { Prunable } from '../history/retention';
import { Clock, isoTime } from '../lib/clock';
import { AppStore } from '../state/AppStore';

/** What an owner was told; `undefined` where nothing is open. */
export type SentNotice = string | undefined;

/** An app for as long as its StatefulSet lives: one made again under its name is another. */
export interface NoticeSubject {
  ref: AppRef;
  /** UID of the StatefulSet. */
  uid: string;
}

/** What is not over for an app. */
export interface OpenNotice {
  uid: string;
  told: string;
}

/** Remembers for all replicas what the owners of apps were told and is not over. */
export interface NoticeStore {
  /** By the id of the app. */
  load(): Promise<Map<string, OpenNotice>>;

  find(app: NoticeSubject): Promise<SentNotice>;

  /**
   * Notes that something else is told now.
   *
   * @returns whether it was still as the caller thought; where it was not,
   * another replica has told something, and nothing is noted.
   */
  change(
    app: NoticeSubject,
    change: { from: SentNotice; to: SentNotice; at: string },
  ): Promise<boolean>;

  /** Notes that an app was still there at an instant. */
  see(app: NoticeSubject, at: string): Promise<void>;

  /** Forgets what was told of apps that were not seen since an instant. */
  prune(before: string): Promise<void>;
}

/**
 * Forgets what was told of apps that are gone. Of one that stands it is kept
 * until it is over, however long that takes: its owners wait to hear so.
 */
export class NoticeRetention implements Prunable {
  readonly #apps: AppStore;
  readonly #store: NoticeStore;
  readonly #clock: Clock;

  constructor(options: { apps: AppStore; store: NoticeStore; clock: Clock }) {
    this.#apps = options.apps;
    this.#store = options.store;
    this.#clock = options.clock;
  }

  async prune(before: string): Promise<void> {
    const open = await this.#store.load();
    for (const { view, statefulSet } of this.#apps.records()) {
      const { ref } = view;
      const { uid } = statefulSet;
      if (open.get(stringifyAppRef(ref))?.uid === uid) {
        await this.#store.see({ ref, uid }, isoTime(this.#clock));
      }
    }
    await this.#store.prune(before);
  }
}
