// Generated from operations/definitions.
// Do not edit. Run `yarn openapi:generate`.
import type { RestoreRequest, SettingsPatch } from '../requestParts';

/**
 * A repair, maintenance operation or restore. For Consul, most of them require a leader.
 *
 * @public
 */
export type RepairRequest =
  | {
      /** Recovers from quorum loss with the surviving servers, which new servers then join. */
      repair: 'quorum';
    }
  | {
      /** Force-deletes a pod on a lost node. */
      repair: 'release-pod';
      ordinal: number;
    }
  | {
      /** Recreates a lost PVC. */
      repair: 'recreate-claim';
      ordinal: number;
    }
  | {
      /** Replaces one pod. */
      repair: 'restart-pod';
      ordinal: number;
    }
  | {
      /** Deletes one server's data and resyncs it on an empty PVC. */
      repair: 'refresh-volume';
      ordinal: number;
    }
  | {
      /** Removes a stale Raft peer. */
      repair: 'remove-peer';
      /** @remarks `format: uuid` */
      nodeId: string;
    }
  | {
      /** Removes a failed member from gossip. */
      repair: 'force-leave';
      /** @remarks `maxLength: 253` */
      member: string;
    }
  | {
      /** Unblocks a rollout that a broken pod holds up. */
      repair: 'free-rollout';
    }
  | {
      /** Replaces all pods. */
      repair: 'restart';
    }
  | {
      /** Returns to the previous revision. */
      repair: 'roll-back';
    }
  | {
      /** Changes the number of replicas. */
      repair: 'scale';
      /** @remarks `maximum: 100` */
      replicas: number;
    }
  | {
      /** Changes settings of an app that the plugin created. */
      repair: 'update';
      settings: SettingsPatch;
    }
  | {
      /** Moves Consul to another image. */
      repair: 'upgrade';
      /** @remarks `maxLength: 512` */
      image: string;
    }
  | {
      /** Reissues and reloads the server certificate of a Consul that the plugin created. It requires no leader. */
      repair: 'renew-certificate';
    }
  | {
      /** Sets the schedule of a Consul's backups, of another app's snapshots, or of restore tests. */
      repair: 'set-schedule';
      /** @remarks `maxLength: 200` */
      schedule: string;
      scheduleOf?: 'restore-tests';
    }
  | {
      /** Corrects `bootstrap-expect` for empty servers. */
      repair: 'form-cluster';
    }
  | {
      /** Completes a stopped run, and removes what it left. */
      repair: 'finish';
    }
  | {
      /** Keeps the data of a PVC that was deleted under its pod. */
      repair: 'rescue-claim';
      /** @remarks `maxLength: 253` */
      claim: string;
    }
  | {
      /** Grows the PVCs of all replicas. `template` names the PVC template if there are several. It requires no leader. */
      repair: 'expand-volumes';
      /** @remarks `maxLength: 64` */
      size: string;
      /** @remarks `maxLength: 253` */
      template?: string;
    }
  | {
      /** Moves a running Consul onto PVCs. */
      repair: 'add-storage';
      /** @remarks `maxLength: 64` */
      size: string;
      /** @remarks `maxLength: 253` */
      storageClass?: string;
    }
  | {
      /** Deletes a leftover PVC. */
      repair: 'delete-claim';
      /** @remarks `maxLength: 253` */
      claim: string;
    }
  | {
      /** Takes a VolumeSnapshot of each PVC of all replicas, or of one. */
      repair: 'snapshot-volumes';
      ordinal?: number;
      /** @remarks `maxLength: 253` */
      name?: string;
    }
  | {
      /** Deletes the pod that copy-snapshot created, and its PVCs. */
      repair: 'delete-copy';
    }
  | {
      /** Mounts one replica's data from a set or a VolumeSnapshot in a separate pod, for 24 hours. The default replica is the first in the set. */
      repair: 'copy-snapshot';
      /** @remarks `maxLength: 253` */
      snapshot: string;
      ordinal?: number;
    }
  | {
      /** Restores a set or a VolumeSnapshot in place, and keeps the replaced volumes. */
      repair: 'restore-volumes';
      /** @remarks `maxLength: 253` */
      snapshot: string;
      ordinal?: number;
    }
  | {
      /** Deletes a set or a VolumeSnapshot that this plugin took. */
      repair: 'delete-snapshot';
      /** @remarks `maxLength: 253` */
      snapshot: string;
    }
  | RestoreRequest;

/** @public */
export type RepairKind = RepairRequest['repair'];
