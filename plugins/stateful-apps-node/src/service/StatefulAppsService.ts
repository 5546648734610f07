import { BackstageCredentials } from '@backstage/backend-plugin-api';
import {
  AppKindName,
  AppListView,
  AppRef,
  AppView,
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
  Rehearsal,
  RepairApproval,
  RepairPlanView,
  RepairRequest,
  RepairRun,
  RepairsView,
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

  /** Starts a trial restore into a scratch pod and returns without waiting for it. */
  rehearse(
    ref: AppRef,
    backupId: string,
    options: { credentials: BackstageCredentials; signal?: AbortSignal },
  ): Promise<Rehearsal>;
}

/** Which apps to list. Values of one field are alternatives; fields narrow each other. @public */
export interface ListAppsQuery {
  cluster?: string[];
  namespace?: string[];
  kind?: AppKindName[];
  state?: HealthState[];
  /** Part of a name, namespace, cluster or sentence. */
  search?: string;
  /** Only the apps that the annotations of this entity name. */
  entityRef?: string;
  /** Rows of one page, 1 to 200, 50 if left out. */
  limit?: number;
  /** `nextCursor` of the page before. */
  cursor?: string;
}

/**
 * The stateful apps as other backend plugins see them, on behalf of whoever
 * the credentials belong to. Failures are `ResponseError`s.
 *
 * @public
 */
export interface StatefulAppsService {
  /** Backups of Consul apps. The default service has them; another implementation may omit them. */
  readonly backups?: BackupsService;

  /** One page of apps, worst first. */
  listApps(
    query: ListAppsQuery,
    options: { credentials: BackstageCredentials },
  ): Promise<AppListView>;

  /** The present view of one app. */
  getApp(
    ref: AppRef,
    options: { credentials: BackstageCredentials; signal?: AbortSignal },
  ): Promise<AppView>;

  /** The components that StatefulSets describe, for a catalog where no file in a repository does. */
  listEntities(options: {
    credentials: BackstageCredentials;
    signal?: AbortSignal;
  }): Promise<DescribedEntitiesView>;

  /** Where the caller may create apps, and of what the choices consist. */
  getCreateOptions(options: {
    credentials: BackstageCredentials;
  }): Promise<CreateOptionsView>;

  /** Everything that would keep the app from being created; writes nothing. */
  preflight(
    request: CreateAppRequest,
    options: { credentials: BackstageCredentials },
  ): Promise<PreflightReport>;

  /**
   * Creates the app or brings it to what is asked for; again with the same
   * request it changes nothing. A refusal of the preflight and a write that
   * fails are results, not errors.
   */
  createApp(
    request: CreateAppRequest,
    options: {
      credentials: BackstageCredentials;
      dryRun?: boolean;
      signal?: AbortSignal;
    },
  ): Promise<CreateAppResult>;

  /** Deletes an app that was created through here. */
  deleteApp(
    request: DeleteAppRequest,
    options: {
      credentials: BackstageCredentials;
      dryRun?: boolean;
      signal?: AbortSignal;
    },
  ): Promise<DeleteAppResult>;

  /** What `consul members` prints in a pod of an app that was created through here. */
  getConsulMembers(
    ref: AppRef,
    options: { credentials: BackstageCredentials; signal?: AbortSignal },
  ): Promise<ConsulMembersView>;

  /** Who votes in a Consul cluster that was created through here, as one of its pods has it. */
  getConsulVoters(
    ref: AppRef,
    options: { credentials: BackstageCredentials; signal?: AbortSignal },
  ): Promise<ConsulVotersView>;

  /** How an app would be repaired, or changed with the same care. Changes nothing. For users only, as all that follows. */
  getRepairPlan(
    ref: AppRef,
    request: RepairRequest,
    options: { credentials: BackstageCredentials; signal?: AbortSignal },
  ): Promise<RepairPlanView>;

  /** Begins the repair whose plan was read, and does not wait for its end. */
  approveRepair(
    ref: AppRef,
    approval: RepairApproval,
    options: { credentials: BackstageCredentials; signal?: AbortSignal },
  ): Promise<RepairRun>;

  /** The repairs of an app, the newest first, and why none can be started, where that is so. */
  getRepairs(
    ref: AppRef,
    options: { credentials: BackstageCredentials; signal?: AbortSignal },
  ): Promise<RepairsView>;

  /** How far one repair is. */
  getRepair(
    ref: AppRef,
    id: string,
    options: { credentials: BackstageCredentials; signal?: AbortSignal },
  ): Promise<RepairRun>;

  /** Asks a repair to end before its next step. */
  cancelRepair(
    ref: AppRef,
    id: string,
    options: { credentials: BackstageCredentials; signal?: AbortSignal },
  ): Promise<RepairRun>;
}
