import { stringifyAppRef } from '@stateful-apps/backstage-plugin-common';
import { Clock } from '../clock/Clock';
import { isoTime } from '../clock/isoTime';
import { Prunable } from '../history/retention';
import { AppStore } from '../state/AppStore';
import { NoticeStore } from '../notifications/NoticeStore';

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
