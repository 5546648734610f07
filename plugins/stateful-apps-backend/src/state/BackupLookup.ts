import {
  AppInputs,
  AppRef,
  StatefulSetFacts,
} from '@stateful-apps/backstage-plugin-common';

/** Gives assessments the state of an app's backups without waiting for the database. */
export interface BackupLookup {
  of(ref: AppRef, set: StatefulSetFacts): AppInputs['backups'];
  /** Reports each app whose state changed. Returns a function that unsubscribes. */
  subscribe(listener: (ref: AppRef) => void): () => void;
}
