import {
  AppKindName,
  AppSortKey,
  HealthState,
} from '@stateful-apps/backstage-plugin-common';

/** Filters, order and paging for listing apps. All fields are optional. @public */
export interface AppListQuery {
  /** Only the apps of this entity. */
  entityRef?: string;
  cluster?: string;
  namespace?: string;
  kind?: AppKindName;
  state?: HealthState;
  /** Text to find in the name, namespace, cluster or entity of an app. */
  search?: string;
  /** Only apps for which `isDataAtRisk` is true. */
  dataAtRisk?: boolean;
  /** Only apps for which `hasNoRecentBackup` is true. */
  noRecentBackup?: boolean;
  /** The column to sort by. Default: `state`. */
  sort?: AppSortKey;
  /** Default: `asc`. `appSortValue` defines which values come first. */
  order?: 'asc' | 'desc';
  /** The `nextCursor` of the previous page. */
  cursor?: string;
  /** Page size. */
  limit?: number;
}
