import {
  AppRef,
  AppView,
  ClusterStatusView,
  TimelineEntry,
} from '@stateful-apps/backstage-plugin-common';
import {
  AppInputs,
  StatefulSetFacts,
} from '@stateful-apps/backstage-plugin-common/internal';
import { Activity } from '@stateful-apps/engine/operations';
import { ClusterStore } from '../watch/types';

/** Gives assessments the state of an app's backups without waiting for the database. */
export interface BackupLookup {
  mustSurvive?: AppInputs['mustSurvive'];
  of(ref: AppRef, set: StatefulSetFacts): AppInputs['backups'];
  snapshotScheduleOf?(
    ref: AppRef,
    set: StatefulSetFacts,
  ): AppInputs['snapshotSchedule'];
  /** Reports each app whose state changed. Returns a function that unsubscribes. */
  subscribe(listener: (ref: AppRef) => void): () => void;
}

/** Gives assessments an app's restore tests without waiting for the database. */
export interface TestLookup extends Pick<BackupLookup, 'subscribe'> {
  of(ref: AppRef, set: StatefulSetFacts): AppInputs['restoreTests'];
}

/** Gives statuses the runs of an app, whichever backend replica executes them. */
export interface RunLookup {
  of(ref: AppRef): Activity;
  /** Resolves once `of` has everything that was journaled before this call. Never rejects. */
  refresh(): Promise<void>;
  /** Reports each app whose runs changed. Returns a function that unsubscribes. */
  subscribe(listener: (ref: AppRef) => void): () => void;
}

/** Tells assessments which snapshots an app takes over from an earlier one, without waiting for the database. */
export interface InheritanceLookup {
  /** @param onChange - Called when the result may be another. */
  complete(
    inputs: AppInputs,
    store: ClusterStore,
    onChange: () => void,
  ): AppInputs;
  forget(ref: AppRef): void;
}

/** Returns what an app's repairs left behind, and its last recovery check. Empty until that is loaded. */
export type RepairLookup = (
  ref: AppRef,
) => Pick<
  AppInputs,
  'savedAt' | 'leftOut' | 'discarded' | 'recovery' | 'restoreTrial'
>;

/** Provides an app's current inputs for results that are computed on demand. */
export interface InputsSource {
  /**
   * The inputs of an assessment, but with all nodes of the cluster.
   *
   * @returns `undefined` if the app is not tracked.
   */
  inputsOf(ref: AppRef): AppInputs | undefined;

  /**
   * Resolves once the inputs have a full, recent probe of each server. Call it
   * before a decision that compares servers or changes the app.
   *
   * @throws ServiceUnavailableError if that takes too long.
   */
  probeInFull?(ref: AppRef): Promise<void>;
}

/** What is known of the clusters themselves. */
export interface ClusterDirectory {
  /** Every cluster that the gateway lists, by name; also those that cannot be read. */
  statuses(): ClusterStatusView[];

  /** Why clusters cannot be listed at all, one sentence each with the next step. */
  problems(): string[];

  /** The status of one cluster, or of one of its namespaces. */
  status(cluster: string, namespace?: string): ClusterStatusView | undefined;

  /** The names of the PVCs that a deleted StatefulSet seems to have left. */
  claimsLeftBy?(ref: AppRef): string[];
  /** The same for its VolumeSnapshots. */
  snapshotsLeftBy?(ref: AppRef): string[];

  /** Whether the app exists but is not yet assessed. */
  isPending(ref: AppRef): boolean;

  /**
   * Whether more apps may appear in one cluster, or in any: the first cluster
   * list, object list or assessment is still pending.
   */
  isLoading(cluster?: string): boolean;

  /**
   * The ISO 8601 timestamp of the data of one cluster, or of all. It is now if
   * all watches are confirmed live, otherwise the oldest last confirmation.
   * With `namespace`, only that namespace's watches count.
   */
  asOf(cluster?: string, namespace?: string): string;

  /** Reports status changes. Returns a function that unsubscribes. */
  subscribe(listener: () => void): () => void;
}

/** The event that the subscribers of a timeline receive. */
export interface TimelineUpdate {
  ref: AppRef;
  /**
   * Entries that this backend replica saved first. Empty if another replica
   * did, or after loading.
   */
  entries: readonly TimelineEntry[];
}

/** Receives every status, and numbers the entries that follow from it. */
export interface StatusTimeline {
  observe(inputs: AppInputs, view: AppView): void;
  last(ref: AppRef): number;
  close(ref: AppRef): void;
  subscribe(listener: (update: TimelineUpdate) => void): () => void;
}
