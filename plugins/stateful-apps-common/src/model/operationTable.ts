import { RepairKind } from './repairRequest';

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
      facts: ['claimUsers', 'autoscalers'],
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
      phrase: 'open {snapshot} of {target} as a copy',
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
