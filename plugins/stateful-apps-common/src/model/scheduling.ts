/** What decides the node of a StatefulSet's pods, besides their separation and their volumes. @public */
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

/** Scheduling rules that spread the pods of a StatefulSet. @public */
export interface SeparationFacts {
  rules: Array<{
    by: 'podAntiAffinity' | 'topologySpreadConstraints';
    /** Whether a pod stays Pending if the rule cannot be met. */
    required: boolean;
    topologyKey: string;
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
