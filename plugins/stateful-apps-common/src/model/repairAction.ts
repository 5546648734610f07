import { VolumeSwap } from './snapshots';

/**
 * Identifies one pod by UID, so a replacement with the same name is not
 * touched.
 *
 * @public
 */
export interface PodPin {
  pod: string;
  podUid: string;
}

/** Identifies one Consul process by its pod, container and node ID. @public */
export interface ServerPin extends PodPin {
  container: string;
  /** `containerStatuses[].containerID`. */
  containerId: string;
  /** The server's Consul node ID. */
  nodeId: string;
  /** The data directory in the container. */
  dataPath: string;
}

/** An entry of `peers.json`. @public */
export interface RaftPeer {
  id: string;
  /** `ip:port` of the Raft transport. */
  address: string;
  non_voter: boolean;
}

/** A Consul client agent, as gossip knew it. @public */
export interface ClientAgent {
  /** Its node name. */
  name: string;
  /** `ip:port` of its LAN gossip. */
  address: string;
}

/** The PVC template that `add-storage` adds, and its changes to the pod template. @public */
export interface AddedStorage {
  /** Name of the PVC template. It replaces a pod volume of this name. */
  volume: string;
  /** A Kubernetes quantity. */
  size: string;
  /** Absent: the default StorageClass applies. */
  storageClass?: string;
  labels?: Record<string, string>;
  annotations?: Record<string, string>;
  /** Absent if the volume is already mounted. */
  mount?: { container: string; path: string };
  /** Set if Consul could otherwise not write to a new volume. */
  fsGroup?: number;
}

/** `spec.updateStrategy` of a StatefulSet. @public */
export interface UpdateStrategy {
  type: 'RollingUpdate' | 'OnDelete';
  rollingUpdate?: { partition?: number; maxUnavailable?: number | string };
}

/**
 * What the plugin does in one step of a repair. Each action identifies all of
 * its targets, so repeating it changes nothing more.
 *
 * - `save-data`: stores an encrypted copy of each server's `raft` and `node-id`
 *   in the plugin's database, and reads it back. Fails without
 *   `raft/peers.info`, because Consul would then ignore `peers.json`.
 * - `save-snapshot`: stores a snapshot of a cluster that has a leader. If Consul
 *   requires a token for that, it copies this server's data instead.
 * - `recover-peers`: writes the same `peers.json` on every server, then restarts
 *   them in place within seconds.
 * - `prove-copy`: starts a rescue pod on the copy as the only server, and stores
 *   its consistent snapshot, which has a marker key. Fails unless the snapshot
 *   reaches the server's last Raft index and the restore's requirements are met.
 * - `hold-clients`, `release-clients`: adds `LABEL_HELD` to the selectors of
 *   these Services, so that they select no pods, or removes it.
 * - `delete-pods`: deletes the pods in order, each after the previous deletion
 *   was accepted. The default grace period is the pod's own; 0 force-deletes.
 *   With `evict`, it uses the Eviction API, unless RBAC denies that.
 * - `restore-snapshot`: restores the snapshot of `prove-copy` into the new
 *   cluster, unless the marker key exists. Reports how many keys it overwrites.
 * - `mend-catalog`: deregisters the catalog nodes with these IDs.
 * - `reconnect-clients`: the server in this pod joins these client agents. It is
 *   `unfinished` if any of them does not reach a server.
 * - `transfer-leader`: transfers leadership to the server now in `toPod`. Without
 *   a fixed target, a retry would transfer leadership a second time.
 * - `check-restore`, `safety-backup`: verify a stored backup and the path to
 *   Consul, and back up the current data. Neither changes Consul.
 * - `restore-backup`, `restore-keys`: replace all data, or the selected keys.
 * - `release-locks`: destroys the backup's sessions that had ended before the
 *   restore, which frees their locks.
 * - `reconcile-nodes`: deregisters the backup's nodes and service instances that
 *   are known to be dead, and reconnects its client agents.
 * - `verify-restore`: compares the cluster with the backup.
 * - `accept-loss`: clears the status of a data loss that the restore has fixed.
 * - `set-schedule`: sets the StatefulSet's annotation for the schedule of backups, or of restore tests.
 * - `expand-claims`: raises the storage request of these PVCs.
 * - `grow-claims`: waits for PVCs that the StatefulSet creates from its template,
 *   and expands them. It is `unfinished` if they do not grow.
 * - `take-backup`: stores a backup, as the schedule would.
 * - `create-claims`: creates empty PVCs and waits until they are bound. If one is
 *   not, it deletes them again.
 * - `recreate-set`: saves the StatefulSet's manifest before and after the change,
 *   deletes the StatefulSet without its pods, and creates the changed one with
 *   `updateStrategy: OnDelete`. `set-strategy` restores the strategy.
 * - `reserve-volume`: sets a PersistentVolume to `Retain`, and reserves it for the
 *   next PVC with this name. `restore-reclaim` sets the policy back once that PVC
 *   is bound to it.
 * - `reschedule-pod`: deletes the pod if it is Pending on a node that cannot mount
 *   one of these PersistentVolumes.
 * - `create-copy`: creates a pod whose ephemeral volumes are filled from
 *   snapshots, and deletes it again if it gets no PVCs. `delete-copy` deletes it.
 * - `check-image`: pulls the image in a temporary pod. With `withConfig`, it
 *   also starts Consul there with the servers' configuration.
 * - `prove-image`: starts a scratch pod on the image, checks the step from these
 *   `versions` to its own, and restores the run's backup into it.
 * - `apply-settings`, `add-pages`, `renew-certificate`: write objects of an app that
 *   this plugin created, with the create credential. None of them stops a pod.
 * - `reload-certificate`: reloads each server once it has the Secret's certificate,
 *   and checks that it serves it.
 * - `await`: waits for a condition, and changes nothing.
 * - `verify`: writes a key through the leader, reads it on every server, and
 *   compares their records. Fails if they differ, and is `unfinished` if they
 *   could not be compared.
 *
 * @public
 */
export type RepairAction =
  | { type: 'save-data'; servers: ServerPin[] }
  | { type: 'save-snapshot'; server: ServerPin }
  | { type: 'recover-peers'; servers: ServerPin[]; peers: RaftPeer[] }
  | { type: 'prove-copy'; server: ServerPin; rescuePod: string; image: string }
  | { type: 'hold-clients' | 'release-clients'; services: string[] }
  | {
      type: 'delete-pods';
      pods: PodPin[];
      gracePeriodSeconds?: number;
      evict?: true;
    }
  | { type: 'restore-snapshot'; pod: string }
  | { type: 'mend-catalog'; pod: string; nodeIds: string[] }
  | { type: 'reconnect-clients'; pod: string; agents: ClientAgent[] }
  | { type: 'remove-rescue'; rescuePod: string }
  | { type: 'remove-peer'; server: ServerPin; nodeId: string }
  | { type: 'force-leave'; server: ServerPin; member: string }
  | { type: 'transfer-leader'; server: ServerPin; toPod: string }
  | { type: 'delete-claim'; claim: string; claimUid: string }
  | {
      type: 'give-up-hosts';
      claims: Array<{ claim: string; claimUid: string }>;
      /** The pods to force-delete after the PVCs. */
      heldPods: PodPin[];
    }
  | {
      type: 'change-set';
      setUid: string;
      change:
        | { replicas: number }
        /** `from`: the revision before the restart. */
        | { restartedAt: string; from: string }
        /** Name of the ControllerRevision whose template is restored. */
        | { revision: string }
        /** `from`: the revision before the change. */
        | { image: string; container: string; from: string }
        | { bootstrapExpect: number; from: string };
      /** Set if the update strategy is `OnDelete` by then, and later steps replace the pods. */
      isPaced?: true;
      /** Set if it returns to the replica count from before the run. */
      isReturn?: true;
    }
  | {
      type: 'check-restore' | 'restore-keys' | 'verify-restore';
      backup: string;
      keys?: string[];
      prefix?: string;
    }
  | { type: 'safety-backup' }
  | {
      type: 'restore-backup' | 'release-locks' | 'reconcile-nodes';
      backup: string;
    }
  | { type: 'accept-loss'; setUid: string }
  | {
      type: 'set-schedule';
      setUid: string;
      schedule: string;
      scheduleOf?: 'restore-tests';
    }
  | {
      type: 'expand-claims';
      claims: Array<{ claim: string; claimUid: string }>;
      size: string;
    }
  | { type: 'grow-claims'; claims: Array<{ claim: string; size: string }> }
  | { type: 'take-backup' }
  | {
      type: 'create-claims';
      /** `node`: where to provision a volume that would wait for its first pod. */
      claims: Array<{ claim: string; node?: string }>;
      storage: AddedStorage;
      /** Set if the volumes exist already, and are bound only when a pod needs them. */
      isBoundLater?: true;
    }
  | {
      type: 'recreate-set';
      setUid: string;
      /** `metadata.generation` of the approved StatefulSet. */
      generation: number;
      storage: AddedStorage;
    }
  | {
      type: 'set-strategy';
      strategy: UpdateStrategy;
      /** The strategy to restore later, which an annotation keeps meanwhile. */
      saved?: UpdateStrategy;
    }
  | {
      type: 'prove-image';
      server: ServerPin;
      rescuePod: string;
      image: string;
      versions: string[];
      /** Default: those of the pod template. */
      pullSecrets?: string[];
    }
  | {
      type: 'check-image';
      rescuePod: string;
      container: string;
      image: string;
      withConfig?: true;
      pullSecrets?: string[];
    }
  | {
      type: 'apply-settings';
      setUid: string;
      settings: Record<string, unknown>;
      /** The revision before the change. */
      from: string;
      replacesPods: boolean;
    }
  | { type: 'add-pages'; replicas: number }
  | { type: 'renew-certificate' | 'reload-certificate' }
  | {
      type: 'reserve-volume';
      volume: string;
      claim: string;
      /** The UID of the terminating PVC. */
      claimUid: string;
    }
  | { type: 'restore-reclaim'; volume: string; claim: string; policy: string }
  | { type: 'reschedule-pod'; pod: string; volumes: string[] }
  | {
      type: 'take-snapshots';
      manifests: Array<{ metadata: { name: string } }>;
      sync: Array<PodPin & { container: string; dataPath: string }>;
    }
  | {
      type: 'create-copy';
      manifest: { metadata: { name: string } };
      /** The PVCs that Kubernetes creates for the pod. */
      claims: string[];
    }
  | { type: 'delete-copy'; pod: string; podUid: string }
  | {
      type: 'delete-snapshots';
      snapshots: Array<{ name: string; uid: string }>;
    }
  | {
      type:
        'stage-volumes' | 'reserve-volumes' | 'swap-volumes' | 'settle-volumes';
      swaps: VolumeSwap[];
      /** For `swap-volumes`: the replica count that the plan saw. */
      replicas?: number;
      /** For `swap-volumes`: the replica count that it sets, so that only restored replicas start. */
      scaleTo?: number;
      /** For `swap-volumes`: the longest grace period of a pod with a preStop hook. Default: the pod's own. */
      graceLimitSeconds?: number;
    }
  | {
      type: 'await';
      until: RepairCondition;
      /** Pods that must have the newest revision, and the version that `prove-image` found. */
      updated?: string[];
      /** Pods that are down and that later steps replace, so the step does not wait for them. */
      except?: string[];
      /** Set if Patroni must have a primary, which the new pods follow. */
      needsPrimary?: true;
    }
  | { type: 'verify' };

/**
 * What a step waits for.
 *
 * - `leader`: a leader that has a quorum.
 * - `voters`: every replica is an up-to-date voter.
 * - `ready`: every pod is ready and has the newest revision.
 * - `expanded`: every PVC of `expand-claims` has the requested size.
 * - `rebound`: every volume of `reserve-volume` is bound to a new PVC.
 *
 * @public
 */
export type RepairCondition =
  'leader' | 'voters' | 'ready' | 'expanded' | 'rebound';

/** The Consul ACL permissions that a repair can require. @public */
export const CONSUL_RIGHTS = [
  'operator:write',
  'key:read',
  'key:write',
  'node:read',
  'node:write',
] as const;

/** @public */
export type ConsulRight = (typeof CONSUL_RIGHTS)[number];
