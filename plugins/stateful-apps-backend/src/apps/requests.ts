import {
  AppKindName,
  AppRef,
  AppSortKey,
  ForecastQuestion,
  HealthState,
  ProtectionState,
  RestoreTestState,
} from '@stateful-apps/backstage-plugin-common';
import { AppResource } from '@stateful-apps/backstage-plugin-node';
import { AppRecord } from '../status/AppStore';

/** Which apps the caller may read. It comes from the route's permission check. */
export type AppFilter = (record: AppRecord) => boolean;

/**
 * Which clusters' states and messages the caller may see. Without a name:
 * whether the caller may see information about all clusters. It comes
 * from the route's permission check.
 */
export type ClusterFilter = (cluster?: string) => boolean;

/** An app must match every field, and any one of a field's values. */
export interface ListAppsRequest {
  clusters?: string[];
  namespaces?: string[];
  kinds?: AppKindName[];
  states?: HealthState[];
  /** Entity references, or names of users and groups, in lower case. */
  owners?: string[];
  /** Only the apps that the caller owns. */
  mine?: boolean;
  /** Only apps with a pod on one of these nodes. */
  nodes?: string[];
  /** Part of a name, namespace, cluster, node, owner or status message, or the name of a pod, PVC or PersistentVolume. Case-insensitive. */
  search?: string;
  /** Only the apps of this entity. */
  entityRef?: string;
  /** Only apps for which `isDataAtRisk` is true. */
  dataAtRisk?: boolean;
  /** Only apps in one of these protection states. */
  protection?: ProtectionState[];
  /** Only apps whose `restoreTestStateOf` is one of these. */
  restoreTest?: RestoreTestState[];
  /** Only apps for which `isUnproven` is true. */
  unproven?: boolean;
  /** Only apps with `hasSingleCopy`. */
  singleCopy?: boolean;
  /** Only apps with `hasUnknownCopies`. */
  unknownCopies?: boolean;
  /** Only apps for which `hasNoRecentBackup` is true. */
  noRecentBackup?: boolean;
  /** Only apps with one of these recommendations. */
  recommendations?: string[];
  /** Adds `details` to each row. */
  details?: boolean;
  /** Default: `state`. */
  sort?: AppSortKey;
  /** Default: `asc`. */
  order?: 'asc' | 'desc';
  /** Page size, 1 to 200. */
  limit: number;
  cursor?: string;
  readable?: AppFilter;
  /** Like `readable`, for a deleted app with its last known owners. */
  couldRead?: (app: AppResource) => boolean;
  mayKnow?: ClusterFilter;
}

export interface ListEntitiesRequest {
  readable?: AppFilter;
  mayKnow?: ClusterFilter;
}

export interface ClusterRequest extends ListEntitiesRequest {
  cluster: string;
}

export interface TimelineRequest {
  ref: AppRef;
  /** Page size, 1 to 200. */
  limit: number;
  cursor?: string;
}

export interface ForecastRequest {
  ref: AppRef;
  question: ForecastQuestion;
}

export interface WatchAppRequest {
  ref: AppRef;
  /**
   * The client's revision. A view is sent at once unless this is the current
   * revision.
   */
  after?: number;
  /** Ends the stream. */
  signal: AbortSignal;
}

export interface WatchFleetRequest {
  /** The client's revision. Default: only later changes are sent. */
  after?: number;
  signal: AbortSignal;
  readable?: AppFilter;
  mayKnow?: ClusterFilter;
}

export interface LogsRequest {
  ref: AppRef;
  /** Selects the logs from before each container's last restart. */
  previous: boolean;
}

export interface WatchLogsRequest extends LogsRequest {
  /** The client's revision. Default: all buffered lines are sent. */
  after?: number;
  signal: AbortSignal;
}
