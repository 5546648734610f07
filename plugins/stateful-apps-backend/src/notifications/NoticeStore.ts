import {
  AppRef,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { appUidOf } from '@stateful-apps/backstage-plugin-common/internal';
import { Clock, isoTime } from '../lib/clock';
import { Prunable } from '../records/retention';
import { AppStore } from '../status/AppStore';

/**
 * The last notice sent to an app's owners; `undefined` if no problem is open.
 */
export type SentNotice = string | undefined;

/**
 * One incarnation of an app: a recreated StatefulSet is a different subject.
 */
export interface NoticeSubject {
  ref: AppRef;
  /** UID of the StatefulSet. */
  uid: string;
}

/** A problem that owners were notified of and that is not resolved yet. */
export interface OpenNotice {
  uid: string;
  told: string;
}

/** The open notices, shared by all backend replicas. */
export interface NoticeStore {
  /** All open notices, by app ID. */
  load(): Promise<Map<string, OpenNotice>>;

  find(app: NoticeSubject): Promise<SentNotice>;

  /** The `incident` that the app's open notice was first stored with. */
  incidentOf(app: NoticeSubject): Promise<string | undefined>;

  /**
   * Replaces an app's notice with a compare-and-swap.
   *
   * @returns false, and changes nothing, if the stored notice is not `from`
   * because another replica has sent one.
   */
  change(
    app: NoticeSubject,
    change: { from: SentNotice; to: SentNotice; at: string; incident?: string },
  ): Promise<boolean>;

  /** Records that the app still existed at this time. */
  see(app: NoticeSubject, at: string): Promise<void>;

  /** Deletes the notices of apps that were last seen before this time. */
  prune(before: string): Promise<void>;
}

/**
 * Prunes the notices of deleted apps. The notice of an existing app is kept
 * however old it is, so that its owners are notified of the recovery.
 */
export class NoticeRetention implements Prunable {
  constructor(
    private readonly options: {
      apps: AppStore;
      store: NoticeStore;
      clock: Clock;
    },
  ) {}

  async prune(before: string): Promise<void> {
    const { store, apps, clock } = this.options;
    const open = await store.load();
    for (const { view, statefulSet } of apps.records()) {
      const { ref } = view;
      const uid = appUidOf(statefulSet);
      if (open.get(stringifyAppRef(ref))?.uid === uid) {
        await store.see({ ref, uid }, isoTime(clock));
      }
    }
    await store.prune(before);
  }
}
