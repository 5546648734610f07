/** A write to one object of an app's namespace, which the API server checks but does not store. @public */
export interface DryRunRequest {
  verb: 'create' | 'patch' | 'delete' | 'evict';
  resource:
    | 'pods'
    | 'services'
    | 'leases'
    | 'statefulsets'
    | 'persistentvolumeclaims'
    | 'persistentvolumes'
    | 'volumesnapshots';
  name: string;
  /** The object to create, or a JSON merge patch. */
  body?: object;
  gracePeriodSeconds?: number;
}

/** The API server's answer to a dry run. @public */
export interface DryRunResult {
  /** Absent if the write is admitted. `reason` is a `GatewayErrorReason`. */
  error?: { reason: string; message: string };
  /** For a creation that exceeds a quota: set if an object of this name uses a share of it. */
  isNameTaken?: true;
  /** For an admitted pod: its containers after all defaults and mutations. */
  containers?: Array<{ name: string; memoryLimitBytes?: number }>;
  /** For an admitted pod: the limit in its own `resources`. */
  memoryLimitBytes?: number;
}

/** One limit of a ResourceQuota that has no scope, in bytes or as a count. @public */
export interface QuotaFacts {
  name: string;
  /** The key in `spec.hard`, such as `requests.storage`. */
  resource: string;
  hard: number;
  used: number;
}
