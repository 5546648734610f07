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
      /**
       * `restart-pod` replaces one pod. `refresh-volume` deletes one server's data and
       * resyncs it on an empty PVC. `release-pod` force-deletes a pod on a lost node.
       * `recreate-claim` recreates a lost PVC.
       */
      repair:
        'restart-pod' | 'refresh-volume' | 'release-pod' | 'recreate-claim';
      ordinal: number;
    }
  | {
      /**
       * `free-rollout` unblocks a rollout that a broken pod holds up. `restart`
       * replaces all pods. `roll-back` returns to the previous revision.
       */
      repair: 'free-rollout' | 'restart' | 'roll-back';
    }
  | {
      repair: 'scale';
      /** @remarks `maximum: 100` */
      replicas: number;
    }
  | {
      /**
       * Grows the PVCs of all replicas. `template` names the PVC template if there are
       * several. It requires no leader.
       */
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
      /**
       * `rescue-claim` keeps the data of a PVC that was deleted under its pod.
       * `delete-claim` deletes a leftover PVC.
       */
      repair: 'rescue-claim' | 'delete-claim';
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
      /** Deletes a set or a VolumeSnapshot that this plugin took. */
      repair: 'delete-snapshot';
      /** @remarks `maxLength: 253` */
      snapshot: string;
    }
  | {
      /** Restores a set or a VolumeSnapshot in place, and keeps the replaced volumes. */
      repair: 'restore-volumes';
      /** @remarks `maxLength: 253` */
      snapshot: string;
      ordinal?: number;
    }
  | {
      /** Sets the schedule of a Consul's backups, or of another app's snapshots. */
      repair: 'set-schedule';
      /** @remarks `maxLength: 200` */
      schedule: string;
    }
  | {
      /**
       * Mounts one replica's data from a set or a VolumeSnapshot in a separate pod, for
       * 24 hours. The default replica is the first in the set.
       */
      repair: 'copy-snapshot';
      /** @remarks `maxLength: 253` */
      snapshot: string;
      ordinal?: number;
    }
  | {
      /** Deletes the pod that copy-snapshot created, and its PVCs. */
      repair: 'delete-copy';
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
      /**
       * Reissues and reloads the server certificate of a Consul that the plugin
       * created. It requires no leader.
       */
      repair: 'renew-certificate';
    }
  | {
      /**
       * `form-cluster` corrects `bootstrap-expect` for empty servers. `finish`
       * completes a stopped run, and removes what it left.
       */
      repair: 'form-cluster' | 'finish';
    }
  | RestoreRequest;

/** A JSON merge patch of the create action's input. @public */
export type SettingsPatch = Record<string, unknown>;

/**
 * Restores a whole backup, or only `keys`, or only the keys under `prefix`. A
 * selected key that the backup lacks is deleted. In a run, a caller who may not
 * compare backups gets `…` for each key and for the prefix.
 *
 * @public
 */
export interface RestoreRequest {
  repair: 'restore';
  /** ID of the backup. @remarks `maxLength: 100` */
  backup: string;
  /** @remarks `minItems: 1, maxItems: 100, items: { minLength: 1, maxLength: 2048 }` */
  keys?: string[];
  /** @remarks `minLength: 1, maxLength: 2048` */
  prefix?: string;
  /** Restores without a safety backup, so the restore cannot be undone. */
  safetyBackup?: 'skip';
}

/** @public */
export type RepairKind = RepairRequest['repair'];
