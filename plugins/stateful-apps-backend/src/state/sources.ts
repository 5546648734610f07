import {
  AppInputs,
  AppRef,
  ClusterStatusView,
  StatefulSetFacts,
} from '@stateful-apps/backstage-plugin-common';

/** Gives assessments the state of an app's backups without waiting for the database. */
export interface BackupLookup {
  of(ref: AppRef, set: StatefulSetFacts): AppInputs['backups'];
  /** Reports each app whose state changed. Returns a function that unsubscribes. */
  subscribe(listener: (ref: AppRef) => void): () => void;
}

/** Tells what repairs of an app have left behind; nothing until that is known. */
export type RepairLookup = (
  ref: AppRef,
) => Pick<AppInputs, 'savedAt' | 'leftOut'>;

/** Everything that is known of an app at this moment, for what is concluded on demand. */
export interface InputsSource {
  /**
   * As an assessment has it, but with all nodes of the cluster.
   *
   * @returns `undefined` where the app is not kept.
   */
  inputsOf(ref: AppRef): AppInputs | undefined;
}

/** What is known of the clusters themselves. */
export interface ClusterDirectory {
  /** Every cluster that the gateway lists, by name; also those that cannot be read. */
  statuses(): ClusterStatusView[];

  /** Why clusters cannot be listed at all, one sentence each with the next step. */
  problems(): string[];

  /** The status of one cluster, or of one of its namespaces. */
  status(cluster: string, namespace?: string): ClusterStatusView | undefined;

  /** Whether the app is known to exist and its first assessment is to come. */
  isPending(ref: AppRef): boolean;

  /** Whether there may be apps, of one cluster or of all, that are not known yet: clusters are still listed or read for the first time, or StatefulSets assessed. */
  isLoading(cluster?: string): boolean;

  /**
   * The instant of the data of one cluster, or of all: now where the watches
   * are proven, else the last proof of the one that was lost first. ISO 8601.
   * With `namespace`, only that namespace's watches count.
   */
  asOf(cluster?: string, namespace?: string): string;

  /** Tells when a status changed; the answer ends it. */
  subscribe(listener: () => void): () => void;
}
