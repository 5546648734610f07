/** A parameter that operations share. */
export interface ParameterDefinition {
  /** Selects the TypeScript type, and how the backend validates the value. */
  type:
    | 'count'
    | 'object-name'
    | 'set-name'
    | 'node-id'
    | 'member'
    | 'size'
    | 'schedule'
    | 'schedule-of'
    | 'image'
    | 'settings';
  /** Continues "For scale: ". */
  description: string;
  /** For an `object-name`: what it names. */
  of?: string;
  /** What the OpenAPI document states. The backend enforces `maximum`, and each type has its own length. */
  limits?: { maxLength?: number; maximum?: number; format?: 'uuid' };
}

const OBJECT_NAME = {
  type: 'object-name',
  limits: { maxLength: 253 },
} as const;

const PARAMETERS = {
  nodeId: {
    type: 'node-id',
    description: 'the node ID of the stale peer',
    limits: { format: 'uuid' },
  },
  member: {
    type: 'member',
    description: 'the name of the failed member',
    limits: { maxLength: 253 },
  },
  ordinal: {
    type: 'count',
    description: "the pod's ordinal, such as 1 for consul-1",
  },
  replicas: {
    type: 'count',
    description: 'the new number of replicas',
    // As for a forecast, which simulates each pod.
    limits: { maximum: 100 },
  },
  size: {
    type: 'size',
    description: 'the size of each PVC, such as 2Gi',
    limits: { maxLength: 64 },
  },
  template: {
    ...OBJECT_NAME,
    of: 'PVC template',
    description: 'the PVC template. Required if there are several',
  },
  storageClass: {
    ...OBJECT_NAME,
    of: 'StorageClass',
    description: "the StorageClass. Default: the cluster's default",
  },
  schedule: {
    type: 'schedule',
    description: 'an interval such as 6h, a cron expression in UTC, or off',
    limits: { maxLength: 200 },
  },
  image: {
    type: 'image',
    description: 'a Consul version, or an image tagged with one',
    limits: { maxLength: 512 },
  },
  settings: {
    type: 'settings',
    description: 'the inputs of the create action that change. null resets one',
  },
  name: {
    type: 'set-name',
    description: "the name of the set. Default: today's date",
    limits: { maxLength: 253 },
  },
  snapshot: {
    ...OBJECT_NAME,
    of: 'set or VolumeSnapshot',
    description: 'the name of a set or a VolumeSnapshot',
  },
  claim: { ...OBJECT_NAME, of: 'PVC', description: 'the name of the PVC' },
  scheduleOf: {
    type: 'schedule-of',
    description: 'restore-tests. Default: the backups or snapshots',
  },
} satisfies Record<string, ParameterDefinition>;

export type OperationParameter = keyof typeof PARAMETERS;

/** Add a parameter at the end, because generated clients pass them by position. */
export const OPERATION_PARAMETERS: Record<
  OperationParameter,
  ParameterDefinition
> = PARAMETERS;
