/**
 * A repair or maintenance operation. For Consul, all but `quorum` and
 * `release-pod` generally require a leader.
 *
 * - `quorum`: recovers from the surviving servers; new servers then join.
 * - `remove-peer`: removes a voter that no longer exists from Raft.
 * - `force-leave`: removes a failed member from gossip.
 * - `restart-pod`: deletes one pod. A leader transfers leadership first.
 * - `refresh-volume`: deletes one server's PVC and resyncs the server.
 * - `release-pod`: force-deletes a pod on an unreachable node.
 * - `recreate-claim`: recreates a missing or lost PVC.
 * - `free-rollout`: deletes broken pods that block a rollout.
 * - `restart`, `scale`, `roll-back`: as in kubectl, checked by the forecast.
 * - `expand-volumes`: grows the PVCs of all replicas. `template` names the PVC
 *   template if there are several. It requires no leader.
 * - `add-storage`: moves a running Consul onto PVCs, one server at a time.
 * - `rescue-claim`: keeps the data of a PVC that was deleted under its pod.
 * - `delete-claim`: deletes one leftover PVC.
 * - `snapshot-volumes`: takes a VolumeSnapshot of each PVC, as the set `name`.
 * - `delete-snapshot`: deletes a set or VolumeSnapshot that this plugin took.
 * - `restore-volumes`: restores a set or VolumeSnapshot in place, and keeps the
 *   replaced volumes.
 * - `set-schedule`: sets the annotation `stateful-apps.io/backup-schedule`.
 * - `copy-snapshot`: mounts one replica's data from a set or VolumeSnapshot in a
 *   separate pod, for 24 hours. `delete-copy` deletes that pod earlier.
 * - `update`: changes settings of an app that this plugin created. `settings` is a
 *   JSON merge patch of the create action's input.
 * - `upgrade`: moves Consul to another image, one server at a time.
 * - `renew-certificate`: reissues and reloads the server certificate of a Consul
 *   that this plugin created. It requires no leader.
 * - `form-cluster`: corrects `bootstrap-expect` for empty Consul servers that wait
 *   for more servers than there are.
 * - `finish`: completes a stopped rebuild, rescue or volume restore, and removes
 *   what it left.
 * - `restore`: restores a backup. It waits for a leader.
 *
 * @public
 */
export type RepairRequest =
  | { repair: 'quorum' }
  | { repair: 'remove-peer'; nodeId: string }
  | { repair: 'force-leave'; member: string }
  | {
      repair:
        'restart-pod' | 'refresh-volume' | 'release-pod' | 'recreate-claim';
      ordinal: number;
    }
  | { repair: 'free-rollout' | 'restart' | 'roll-back' }
  | { repair: 'scale'; replicas: number }
  | { repair: 'expand-volumes'; size: string; template?: string }
  | { repair: 'add-storage'; size: string; storageClass?: string }
  | { repair: 'rescue-claim' | 'delete-claim'; claim: string }
  | { repair: 'snapshot-volumes'; ordinal?: number; name?: string }
  | { repair: 'delete-snapshot'; snapshot: string }
  | { repair: 'restore-volumes'; snapshot: string; ordinal?: number }
  | { repair: 'set-schedule'; schedule: string }
  | { repair: 'copy-snapshot'; snapshot: string; ordinal?: number }
  | { repair: 'delete-copy' }
  | { repair: 'update'; settings: Record<string, unknown> }
  | { repair: 'upgrade'; image: string }
  | { repair: 'renew-certificate' }
  | { repair: 'form-cluster' | 'finish' }
  | RestoreRequest;

/** Restores a whole backup, or only `keys` or the keys under `prefix`. @public */
export interface RestoreRequest {
  repair: 'restore';
  /** ID of the backup. */
  backup: string;
  /** A selected key that the backup lacks is deleted. */
  keys?: string[];
  /** Keys under the prefix that the backup lacks are deleted. */
  prefix?: string;
  /** Restores without a safety backup, so the restore cannot be undone. */
  safetyBackup?: 'skip';
}

/** @public */
export type RepairKind = RepairRequest['repair'];

/** @internal */
export type OperationKind = Exclude<RepairKind, 'quorum' | 'restore'>;

/** The parameters of maintenance operations. The backend validates their values. @internal */
export const OPERATION_PARAMETERS = {
  ordinal: {
    type: 'count',
    description: "The pod's ordinal, such as 1 for consul-1",
  },
  replicas: {
    type: 'count',
    description: 'For scale: the new number of replicas',
  },
  nodeId: {
    type: 'text',
    description: 'For remove-peer: the node ID of the stale peer',
  },
  member: {
    type: 'text',
    description: 'For force-leave: the name of the failed member',
  },
  size: {
    type: 'size',
    description:
      'For expand-volumes and add-storage: the size of each PVC, such as 2Gi',
  },
  template: {
    type: 'text',
    description: 'For expand-volumes: the PVC template, if there are several',
  },
  storageClass: {
    type: 'text',
    description: "For add-storage. Default: the cluster's default StorageClass",
  },
  claim: {
    type: 'text',
    description: 'For rescue-claim and delete-claim: the name of the PVC',
  },
  name: {
    type: 'text',
    description:
      "For snapshot-volumes: the name of the set. Default: today's date",
  },
  snapshot: {
    type: 'text',
    description:
      'For restore-volumes, copy-snapshot and delete-snapshot: the name of a set or a VolumeSnapshot',
  },
  schedule: {
    type: 'text',
    description:
      'For set-schedule: an interval such as 6h, a cron expression in UTC, or off',
  },
  image: {
    type: 'text',
    description: 'For upgrade: a Consul version, or an image tagged with one',
  },
  settings: {
    type: 'object',
    description:
      'For update: the inputs of the create action that change. null resets one',
  },
} as const;

/** @internal */
export type OperationParameter = keyof typeof OPERATION_PARAMETERS;

/** @internal */
export interface OperationDefinition {
  /** A lower-case verb phrase that begins with the operation's name in the UI. Braces enclose a parameter, `app`, or `target`: the replica or else the app. */
  phrase: string;
  required?: OperationParameter;
  optional?: readonly OperationParameter[];
  /** Whether it relies on Consul's membership or replication. */
  isConsulOnly?: true;
  /** Whether an installed RBAC role may predate it, so its plan reports missing access. */
  needsNewerRole?: true;
  /** Whether a run that succeeded never affects the app's status. */
  isQuiet?: true;
  /**
   * What a caller requires besides `repair.execute`.
   *
   * - `restore`: `backup.restore`.
   * - `rehearse`: `backup.rehearse`.
   * - `change`: the permissions of a create request for the app, also for the plan.
   * - `change-repository`: the same to start it, if `image` has another repository.
   */
  permissions: ReadonlyArray<
    'restore' | 'rehearse' | 'change' | 'change-repository'
  >;
  /** The fields of `AppInputs` that are read only for its plan. */
  facts: ReadonlyArray<
    'autoscalers' | 'storage' | 'claimUsers' | 'change' | 'stoppedRuns'
  >;
  /**
   * How a started run is checked before each step.
   *
   * - `replan`: its request is planned again.
   * - `paced`: the step is judged alone, because the run changes the pod template.
   * - `snapshot`: `snapshotMove` decides.
   */
  transitions: 'replan' | 'paced' | 'snapshot';
}

/**
 * Every maintenance operation. Validation, URLs, action inputs and metric labels
 * are derived from this table.
 *
 * @internal
 */
export const OPERATIONS: Readonly<Record<OperationKind, OperationDefinition>> =
  {
    'restart-pod': {
      phrase: 'delete pod {app}-{ordinal} to restart it',
      required: 'ordinal',
      permissions: [],
      facts: [],
      transitions: 'replan',
    },
    restart: {
      phrase: 'restart',
      permissions: [],
      facts: [],
      transitions: 'replan',
    },
    'free-rollout': {
      phrase: 'unblock the rollout',
      permissions: [],
      facts: [],
      transitions: 'replan',
    },
    scale: {
      phrase: 'scale to {replicas} replicas',
      required: 'replicas',
      permissions: [],
      facts: ['autoscalers', 'change'],
      transitions: 'replan',
    },
    'roll-back': {
      phrase: 'roll back to the previous revision',
      permissions: [],
      facts: [],
      transitions: 'replan',
    },
    'release-pod': {
      phrase: 'force-delete pod {app}-{ordinal} from its lost node',
      required: 'ordinal',
      permissions: [],
      facts: [],
      transitions: 'replan',
    },
    'recreate-claim': {
      phrase: 'recreate the lost PVC of {app}-{ordinal}, empty',
      required: 'ordinal',
      permissions: [],
      facts: [],
      transitions: 'replan',
    },
    'refresh-volume': {
      phrase: 'delete the data of {app}-{ordinal} and resync it',
      required: 'ordinal',
      isConsulOnly: true,
      permissions: [],
      facts: [],
      transitions: 'replan',
    },
    'remove-peer': {
      phrase: 'remove the stale Raft peer {nodeId}',
      required: 'nodeId',
      isConsulOnly: true,
      permissions: [],
      facts: [],
      transitions: 'replan',
    },
    'force-leave': {
      phrase: 'force-leave the failed member {member}',
      required: 'member',
      isConsulOnly: true,
      permissions: [],
      facts: [],
      transitions: 'replan',
    },
    'expand-volumes': {
      phrase: 'expand volumes {template} to {size}',
      required: 'size',
      optional: ['template'],
      needsNewerRole: true,
      permissions: [],
      facts: [],
      transitions: 'replan',
    },
    'add-storage': {
      phrase: 'move Consul onto PVCs of {size}',
      required: 'size',
      optional: ['storageClass'],
      isConsulOnly: true,
      needsNewerRole: true,
      permissions: [],
      facts: ['storage'],
      transitions: 'replan',
    },
    'rescue-claim': {
      phrase: 'rescue the data of PVC {claim}',
      required: 'claim',
      needsNewerRole: true,
      permissions: [],
      facts: ['claimUsers'],
      transitions: 'replan',
    },
    'delete-claim': {
      phrase: 'delete PVC {claim} and its data',
      required: 'claim',
      permissions: [],
      facts: ['claimUsers'],
      transitions: 'replan',
    },
    'snapshot-volumes': {
      phrase: 'snapshot the volumes of {target} as {name}',
      optional: ['ordinal', 'name'],
      needsNewerRole: true,
      isQuiet: true,
      permissions: [],
      facts: ['claimUsers'],
      transitions: 'snapshot',
    },
    'delete-snapshot': {
      phrase: 'delete snapshot {snapshot}',
      required: 'snapshot',
      needsNewerRole: true,
      isQuiet: true,
      permissions: [],
      facts: [],
      transitions: 'snapshot',
    },
    'restore-volumes': {
      phrase: 'restore {target} from {snapshot}',
      required: 'snapshot',
      optional: ['ordinal'],
      needsNewerRole: true,
      permissions: ['restore'],
      facts: ['claimUsers'],
      transitions: 'snapshot',
    },
    'set-schedule': {
      phrase: 'set the schedule to {schedule}',
      required: 'schedule',
      isQuiet: true,
      permissions: [],
      facts: [],
      transitions: 'replan',
    },
    'copy-snapshot': {
      phrase: 'restore {snapshot} of {target} into a copy',
      required: 'snapshot',
      optional: ['ordinal'],
      needsNewerRole: true,
      isQuiet: true,
      permissions: ['rehearse'],
      facts: [],
      transitions: 'snapshot',
    },
    'delete-copy': {
      phrase: 'delete the copy {app}-copy',
      isQuiet: true,
      permissions: [],
      facts: [],
      transitions: 'snapshot',
    },
    update: {
      phrase: 'change settings',
      required: 'settings',
      permissions: ['change'],
      facts: ['autoscalers', 'change'],
      transitions: 'paced',
    },
    upgrade: {
      phrase: 'upgrade Consul to {image}',
      required: 'image',
      isConsulOnly: true,
      permissions: ['change-repository'],
      facts: ['change'],
      transitions: 'paced',
    },
    'form-cluster': {
      phrase: 'form a new, empty cluster',
      isConsulOnly: true,
      permissions: [],
      facts: [],
      transitions: 'replan',
    },
    finish: {
      phrase: 'finish the operation',
      needsNewerRole: true,
      // Its plan names the stopped run, whose permissions apply.
      permissions: [],
      facts: ['stoppedRuns'],
      transitions: 'paced',
    },
    'renew-certificate': {
      phrase: 'renew the certificate',
      isConsulOnly: true,
      permissions: [],
      facts: ['change'],
      transitions: 'replan',
    },
  };

/** @returns `undefined` for a quorum repair, a restore or an unknown name. @internal */
export function findOperation(name: string): OperationDefinition | undefined {
  return Object.hasOwn(OPERATIONS, name)
    ? OPERATIONS[name as OperationKind]
    : undefined;
}
