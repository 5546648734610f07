import { DeletedAppView, LostAppView } from './leftovers';
import { BackupStatus } from './backup';
import { AppKindName } from './detected';
import { Checked, HealthState } from './health';
import { Protection, ProtectionState } from './protection';
import { AppRef } from './ref';
import { ResourceFreshness } from './resources';
import { RestoreTestState } from './restoreTest';
import { Heartbeat, StreamError } from './streams';
import { Survival } from './volumeView';

/**
 * One row of the fleet page and of the overview card. The enclosing list or
 * message reports how current it is.
 *
 * @public
 */
export interface AppSummary {
  /** `cluster/namespace/name`, read by `parseAppId`. @remarks `pattern: '^.+/[^/]+/[^/]+$'` */
  id: string;
  kind: AppKindName;
  /** The ID of the member health provider of an app of kind `other`, such as etcd. */
  provider?: string;
  state: HealthState;
  /** As in {@link AppVerdict}. */
  checked?: Checked;
  /**
   * The status message. Absent if the app is healthy, all replicas are ready,
   * and the message adds nothing to `canLose`.
   */
  sentence?: string;
  /**
   * How many more server failures are tolerated before writes stop. Absent if
   * unknown, or if the app has no quorum.
   */
  canLose?: number;
  /** The durability of the least durable volume that holds data. */
  storage: Survival;
  /** The `usedPercent` of the fullest PVC. Absent if no PVC is measured. */
  usedPercent?: number;
  /** Set if the reason code is `VolumeFilling`, whose state is `healthy`. */
  isFilling?: true;
  /**
   * One letter for the state of each replica: h healthy, e healing, u unknown,
   * p needs-person. Ordinals count up from 0. After a gap, the ordinal precedes
   * its letter: `hh7p` means 0, 1 and 7. See `decodeIdentityStates`.
   * @remarks `pattern: '^(\d{0,10}[heup])*$', example: hhe`
   */
  identities: string;
  /** As in {@link AppView}. Absent if there are none. @remarks `minItems: 1` */
  entityRefs?: string[];
  /** Entity references. Absent if there are none, and in the stream. */
  owners?: string[];
  /**
   * When the state last changed, in whole seconds. Absent until a change is
   * observed.
   */
  changedAt?: string;
  /** As in {@link AppView}. */
  protection?: Protection;
  /** Absent unless backups are enabled for the app. */
  backup?: BackupStatus;
  /** When the app's newest usable VolumeSnapshot was taken. @remarks `type: string` */
  snapshotAt?: string;
  /**
   * Some data has one copy, or none that outlives its pod, and no snapshot or
   * backup from the last 30 days.
   */
  hasSingleCopy?: true;
  /** Set if it is unknown whether the data has a second copy. */
  hasUnknownCopies?: true;
  /** Set if `stateful-apps.io/snapshots` or its default names a backup tool. */
  hasBackupTool?: true;
  /** As in {@link AppView}. */
  copies?: number;
  /**
   * Since when the status has held. Absent if the app is healthy, or if that is unknown.
   * @remarks `type: string`
   */
  since?: string;
  /** Only in a list with `details=true` or `entityRef=`. */
  details?: {
    reason: string;
    replicas: number;
    readyReplicas: number;
    images: string[];
    recommendations: string[];
  };
}

/** The connection status of one cluster. @public */
export interface ClusterStatusView {
  name: string;
  title?: string;
  state: 'live' | 'partial' | 'stale' | 'failed' | 'loading';
  /** Why, and what to do next, unless live. */
  message?: string;
  notLive: ResourceFreshness[];
  /** Mistakes in `statefulApps` that may affect this cluster. Absent if there are none. */
  configProblems?: string[];
  /** Set if only some of the cluster's namespaces are watched. */
  isLimited?: boolean;
}

/** The owners of an app that reach no user, for example after a team was renamed. @public */
export interface MissingOwners {
  owners: Array<{
    /** An entity reference. */
    owner: string;
    /** The setting to correct, as a phrase. */
    namedIn: string;
    /** Set if the catalog has the owner. Otherwise the catalog lacks it. */
    hasNoMembers?: true;
  }>;
  /** Who still gets the app's alerts. */
  alertsGoTo: 'owners' | 'administrators' | 'nobody';
}

/** Response of `GET /access`. @public */
export interface AccessView {
  /** The names of the caller's permissions on the app or, without an app, on all apps. */
  permissions: string[];
  /** Where the app's owners come from, if its StatefulSet names none itself. */
  ownersFrom?: 'namespace' | 'kubernetes-id';
  /** Set if the caller created the app, and so may change it without the permission to delete it. */
  isCreator?: true;
  /** Why the app has no owner, as a clause. Absent if it has one. */
  whyUnowned?: string;
  /** Absent if each of the app's owners reaches a user, or the catalog does not respond. */
  missingOwners?: MissingOwners;
  /** Without an app: why alerts are not delivered. Absent if no cause is known. */
  alertsProblem?: string;
}

/** Response of `GET /apps`. @public */
export interface AppListView {
  /** @remarks `maxItems: 200` */
  items: AppSummary[];
  /** The number of matching apps across all pages. */
  total: number;
  /**
   * Number of apps by state, with all filters applied except state. Only apps that
   * the caller can read count.
   */
  counts: Record<HealthState, number>;
  /** How many of the healthy apps are filling up. Absent if none is. @remarks `minimum: 1` */
  filling?: number;
  /** Number of apps by protection state, with all filters applied except `protection`. Absent if there are none. */
  protection?: Record<ProtectionState, number>;
  /**
   * Number of apps with data by the state of their restore tests, with all filters applied except `restoreTest`.
   * An app without `protection.test` counts as `never`. Absent if no app has data.
   */
  restoreTests?: Record<RestoreTestState, number>;
  clusters: ClusterStatusView[];
  /** Pass this as `cursor=` to get the next page. Absent on the last page. */
  nextCursor?: string;
  /** Revision of the whole fleet. */
  revision: number;
  asOf: string;
  /** As in {@link AppView}. */
  sentAt?: string;
  /** Set during the first read of the clusters, when apps may be missing. */
  loading?: boolean;
  /**
   * Why the list is incomplete, each with its fix: clusters that cannot be
   * listed and, with `entityRef=`, annotations that are invalid or name a
   * missing or unreadable StatefulSet or cluster. Absent if the list is
   * complete.
   */
  problems?: string[];
  /**
   * With entityRef, the entity's deleted apps that the caller could read. With
   * `mine` or `owner`, up to five with data, deleted outside this plugin in the
   * last three days. Absent if there are none.
   */
  deleted?: DeletedAppView[];
  /** For an entity, up to five apps that have a copy, and that `items` lacks because their cluster is lost. Absent if there are none. */
  lost?: LostAppView[];
}

/**
 * Messages of `GET /events`, the fleet stream. A client first requests the
 * list, then the changes after its revision (`?after=`).
 *
 * - `changes`: new or changed rows, and apps that were deleted or are no longer
 * readable. If the status of any cluster changed, `clusters` lists all
 * clusters, and `problems` is set as in {@link AppListView}.
 * - `resync`: the changes since `after` are no longer available, or the
 * client's permissions have grown. Request the list again.
 *
 * @public
 */
export type FleetStreamMessage =
  | {
      type: 'changes';
      revision: number;
      asOf: string;
      sentAt?: string;
      changed: AppSummary[];
      removed: AppRef[];
      clusters?: ClusterStatusView[];
      problems?: string[];
    }
  | Heartbeat
  | {
      /** Request the list again. */
      type: 'resync';
      revision: number;
      reason: string;
    }
  | StreamError;
