import { AppRef } from '@stateful-apps/backstage-plugin-common';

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
