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
