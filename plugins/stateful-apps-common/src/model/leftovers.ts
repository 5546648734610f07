import { ToolRestore } from './protection';
import { AppRef } from './ref';
import { RetainedSetsView } from './retainedSnapshots';
import { ClaimView } from './volumeView';

/** The PVCs and VolumeSnapshots that outlived a StatefulSet. @public */
export interface DeletedSetView {
  /** The name is inferred from the names and labels of the PVCs. */
  ref: AppRef;
  /** @remarks `items: { required: [name], properties: { name: { type: string } } }` */
  claims: ClaimView[];
  /** The newest 100 VolumeSnapshots, newest first. */
  snapshots?: Array<{
    name: string;
    claim: string;
    /** @remarks `type: string` */
    takenAt?: string;
    /** @remarks `type: number` */
    bytes?: number;
  }>;
  /** The sets that only retained VolumeSnapshotContents still hold. */
  retained?: RetainedSetsView;
  /** What deleting the PVCs destroys. Show it before the command. */
  warning: string;
  /** Deletes the PVCs or, if there are none, the listed snapshots or else the listed contents. Empty if none of them exists. */
  command: string;
}

/** Response of `GET /leftover-claims`. @public */
export interface LeftoverClaimsView {
  items: DeletedSetView[];
  /** Why the list may be incomplete. */
  problems: string[];
  /** Set if the request names the cluster, namespace and name of an app whose deletion the backend has seen. */
  deleted?: DeletedAppView;
  /** Up to 50 apps of lost clusters. Unless the request names one app, only those with a copy. Omitted if empty. */
  lost?: LostAppView[];
}

/** An app whose cluster may be lost, with its copies outside that cluster. The app may still run. @public */
export interface LostAppView {
  ref: AppRef;
  /** Whether Backstage no longer lists the cluster, or cannot reach it. */
  reason: 'unlisted' | 'unreachable';
  /** Its `remote` snapshots. Run their imports on the cluster that replaces `ref.cluster`. */
  retained?: RetainedSetsView;
  /** The backups of every app of its name, newest first. */
  backups: Array<{ id: string; createdAt: string }>;
  /** The lists that may be incomplete, because their source could not be read. */
  unknown: Array<'remoteSnapshots' | 'backups'>;
}

/** What outlasts an app's StatefulSet, as far as the caller may see it. @public */
export interface AppRemains {
  /** The names of its PVCs. */
  claims: string[];
  /** The PersistentVolumes that are retained without their PVC. */
  volumes: string[];
  /** The Secrets that this plugin created for it. */
  secrets: string[];
  /** Its pods that still run. */
  pods: string[];
  /** The VolumeSnapshots of its PVCs. */
  snapshots: string[];
  /** The newest 100 VolumeSnapshotContents that are retained without their VolumeSnapshot. Omitted if empty. */
  snapshotContents?: string[];
  /** The newest 100 `remote` snapshots that the backend recorded, and whose objects are all gone. Omitted if empty. */
  remoteSnapshots?: string[];
  /** The backups of every app of its name, newest first. */
  backups: Array<{ id: string; createdAt: string }>;
  /** The newest Velero Backups with its deleted PVCs. Omitted if empty. */
  restores?: ToolRestore[];
  /** The lists that may be incomplete, because their source could not be read. */
  unknown: Array<
    | 'claims'
    | 'volumes'
    | 'secrets'
    | 'pods'
    | 'snapshots'
    | 'snapshotContents'
    | 'remoteSnapshots'
    | 'backups'
  >;
}

/** An app whose StatefulSet was deleted after the backend had seen it. @public */
export interface DeletedAppView extends AppRemains {
  ref: AppRef;
  /** When the backend first found it missing, ISO 8601. */
  deletedAt: string;
  /** Its last owners, as entity references. A new app needs one of them to restore its copies. Omitted if empty. */
  owners?: string[];
  /** The last value of its annotation `stateful-apps.io/backup-schedule`. */
  schedule?: string;
}
