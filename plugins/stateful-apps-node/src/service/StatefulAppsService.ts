import { BackstageCredentials } from '@backstage/backend-plugin-api';
import {
  AppKindName,
  AppListView,
  AppRef,
  AppView,
  BackupDiff,
  BackupRun,
  BackupsView,
  ConsulMembersView,
  ConsulVotersView,
  CreateAppRequest,
  CreateAppResult,
  CreateOptionsView,
  DeleteAppRequest,
  DeleteAppResult,
  DescribedEntitiesView,
  HealthState,
  PreflightReport,
  ProtectionState,
  KeySelection,
  Rehearsal,
  RepairApproval,
  RepairPlanView,
  RepairRequest,
  RepairRun,
  RepairsView,
  RestoreTest,
  RestoreTestList,
  RestoreTestRequest,
  RestoreTestState,
} from '@stateful-apps/backstage-plugin-common';

/**
 * Backups of Consul apps. A restore is a repair: see `getRepairPlan` and
 * `approveRepair` of {@link StatefulAppsService}.
 *
 * @public
 */
export interface BackupsService {
  /** The backups of an app with their latest rehearsals, newest first. */
  list(
    ref: AppRef,
    options: { credentials: BackstageCredentials; signal?: AbortSignal },
  ): Promise<BackupsView>;

  /** Starts a backup and returns without waiting for it. */
  create(
    ref: AppRef,
    options: { credentials: BackstageCredentials; signal?: AbortSignal },
  ): Promise<BackupRun>;

  /** The current state of one attempt to take a backup. */
  getRun(
    ref: AppRef,
    runId: string,
    options: { credentials: BackstageCredentials; signal?: AbortSignal },
  ): Promise<BackupRun>;

  /** What a restore of the backup, or of a prefix or some keys, would change. */
  diff(
    ref: AppRef,
    backupId: string,
    selection: KeySelection,
    options: { credentials: BackstageCredentials; signal?: AbortSignal },
  ): Promise<BackupDiff>;

  /** Starts a trial restore into a scratch pod and returns without waiting for it. */
  rehearse(
    ref: AppRef,
    backupId: string,
    options: { credentials: BackstageCredentials; signal?: AbortSignal },
  ): Promise<Rehearsal>;
}

/** Restore tests. For a Consul app, they are its rehearsals. @public */
export interface RestoreTestsService {
  /** Starts a test and returns without waiting for it. */
  start(
    ref: AppRef,
    request: RestoreTestRequest,
    options: { credentials: BackstageCredentials; signal?: AbortSignal },
  ): Promise<RestoreTest>;

  /** The current state of one test. */
  get(
    ref: AppRef,
    id: string,
    options: { credentials: BackstageCredentials; signal?: AbortSignal },
  ): Promise<RestoreTest>;

  /** One page of the tests of one app, or of all that the caller may read, newest first. */
  list(
    query: { ref?: AppRef; since?: string; limit?: number; cursor?: string },
    options: { credentials: BackstageCredentials; signal?: AbortSignal },
  ): Promise<RestoreTestList>;
}

/** Filters for listing apps. An app must match every field, and any one value of a field. @public */
export interface ListAppsQuery {
  cluster?: string[];
  namespace?: string[];
  kind?: AppKindName[];
  state?: HealthState[];
  protection?: ProtectionState[];
  /** An app with data and no copy to test counts as `never`. */
  restoreTest?: RestoreTestState[];
  /** Text to find in the name, namespace, cluster or status message. */
  search?: string;
  /** Only the apps that this entity's annotations select. */
  entityRef?: string;
  /** Page size, 1 to 200. Default: 50. */
  limit?: number;
  /** The `nextCursor` of the previous page. */
  cursor?: string;
}

/**
 * The stateful apps API for other backend plugins. Each call acts on behalf of
 * its credentials. An error response is thrown as a `ResponseError`.
 *
 * @public
 */
export interface StatefulAppsService {
  /** Backups of Consul apps. */
  readonly backups: BackupsService;

  /** Tests that a copy restores. */
  readonly restoreTests: RestoreTestsService;

  /** One page of apps, worst first. */
  listApps(
    query: ListAppsQuery,
    options: { credentials: BackstageCredentials },
  ): Promise<AppListView>;

  /** The current view of one app. */
  getApp(
    ref: AppRef,
    options: { credentials: BackstageCredentials; signal?: AbortSignal },
  ): Promise<AppView>;

  /** The catalog components that StatefulSets describe, for apps without a catalog-info.yaml. */
  listEntities(options: {
    credentials: BackstageCredentials;
    signal?: AbortSignal;
  }): Promise<DescribedEntitiesView>;

  /** The clusters, namespaces and StorageClasses that the caller can use for a new app. */
  getCreateOptions(options: {
    credentials: BackstageCredentials;
  }): Promise<CreateOptionsView>;

  /** Checks whether the app can be created, without changing anything. */
  preflight(
    request: CreateAppRequest,
    options: { credentials: BackstageCredentials },
  ): Promise<PreflightReport>;

  /**
   * Creates or updates the app. Repeating a request changes nothing. A failed
   * preflight or write is reported in the result, not thrown.
   */
  createApp(
    request: CreateAppRequest,
    options: {
      credentials: BackstageCredentials;
      dryRun?: boolean;
      signal?: AbortSignal;
    },
  ): Promise<CreateAppResult>;

  /** Deletes an app that this plugin created. */
  deleteApp(
    request: DeleteAppRequest,
    options: {
      credentials: BackstageCredentials;
      dryRun?: boolean;
      signal?: AbortSignal;
    },
  ): Promise<DeleteAppResult>;

  /** The output of `consul members` in a pod of an app that this plugin created. */
  getConsulMembers(
    ref: AppRef,
    options: { credentials: BackstageCredentials; signal?: AbortSignal },
  ): Promise<ConsulMembersView>;

  /** The Raft voters, read in a pod of a Consul cluster that this plugin created. */
  getConsulVoters(
    ref: AppRef,
    options: { credentials: BackstageCredentials; signal?: AbortSignal },
  ): Promise<ConsulVotersView>;

  /**
   * The plan for a repair, maintenance operation or restore. Changes nothing.
   * All repair methods are for users only.
   */
  getRepairPlan(
    ref: AppRef,
    request: RepairRequest,
    options: { credentials: BackstageCredentials; signal?: AbortSignal },
  ): Promise<RepairPlanView>;

  /** Approves a plan and starts the repair, without waiting for it to finish. */
  approveRepair(
    ref: AppRef,
    approval: RepairApproval,
    options: { credentials: BackstageCredentials; signal?: AbortSignal },
  ): Promise<RepairRun>;

  /** The app's repairs, newest first, and the reason if the caller cannot start one. */
  getRepairs(
    ref: AppRef,
    options: { credentials: BackstageCredentials; signal?: AbortSignal },
  ): Promise<RepairsView>;

  /** The progress of one repair. */
  getRepair(
    ref: AppRef,
    id: string,
    options: { credentials: BackstageCredentials; signal?: AbortSignal },
  ): Promise<RepairRun>;

  /** Cancels a repair before its next step. */
  cancelRepair(
    ref: AppRef,
    id: string,
    options: { credentials: BackstageCredentials; signal?: AbortSignal },
  ): Promise<RepairRun>;
}
