/** What decides the node of a StatefulSet's pods, besides their separation and their volumes. */
export interface SchedulingFacts {
  nodeSelector?: Readonly<Record<string, string>>;
  /** The tolerations, as in the API. */
  tolerations?: object[];
  /** The required terms of each kind of affinity, as in the API. */
  nodeTerms?: object[];
  antiAffinityTerms?: object[];
  /** Only the terms that select pods of other workloads. */
  affinityTerms?: object[];
  schedulerName?: string;
  /** The sum over the containers, in cores and bytes. */
  cpu?: number;
  memory?: number;
}

/** Scheduling rules that spread the pods of a StatefulSet. */
export interface SeparationFacts {
  rules: Array<{
    by: 'podAntiAffinity' | 'topologySpreadConstraints';
    /** Whether a pod stays Pending if the rule cannot be met. */
    required: boolean;
    topologyKey: string;
    /** The labels of the pods that an enforced rule counts, which siblings can have too. */
    selector?: NodeRequirement[];
    /** Set if it counts other pods for each revision or replica. */
    isUnmodeled?: true;
    /** Set for a spread constraint that the scheduler enforces, whatever its skew. */
    spread?: {
      maxSkew: number;
      minDomains: number;
      honorsAffinity: boolean;
      honorsTaints: boolean;
    };
  }>;
  /**
   * The number of terms in
   * `podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution`, including
   * terms that select other pods.
   */
  requiredTerms: number;
}

/** The fields of a pod template that temporary pods copy, as in the API. @public */
export interface PodSettings {
  containers: Array<{
    name: string;
    resources?: object;
    securityContext?: object;
  }>;
}

/** One requirement of a node selector term. The key `metadata.name` stands for the node's name. @public */
export interface NodeRequirement {
  key: string;
  operator: string;
  values: string[];
}

/** What a pod template requires of a node, apart from the separation of its replicas. @public */
export interface PlacementFacts {
  /** The node selector and the required node affinity. A node must match one term. */
  nodeTerms?: NodeRequirement[][];
  /** The constraints that can exclude more nodes, but are not evaluated. */
  unmodeled?: string[];
}
