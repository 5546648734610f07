/** A ConfigMap or Secret that a pod requires at its start. It has no values. @public */
export interface RequiredObjectFacts {
  kind: 'ConfigMap' | 'Secret';
  name: string;
  /** Whether a container's environment uses it, so that even a container restart requires it. */
  isInEnvironment: boolean;
  /** `unknown` if the repair credential cannot read it. */
  state: 'present' | 'missing' | 'unknown';
  /** The keys that the pod template requires and the object lacks. */
  missingKeys?: string[];
  /** When it was created or last written, ISO 8601. */
  changedAt?: string;
}

/** What a new pod of a StatefulSet would find if it started now. @public */
export interface PodStartFacts {
  /** The ControllerRevision whose pod template was checked. */
  revision: string;
  objects: RequiredObjectFacts[];
  /** Consul: whether the configured gossip key is the cluster's primary key. Absent if unknown. */
  gossipKey?: 'matches' | 'differs';
}
