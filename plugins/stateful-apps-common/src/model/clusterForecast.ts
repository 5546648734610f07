import { Forecast, ForecastOutcome, NodeQuestion } from './forecast';
import { ForecastImpact, ForecastLabel } from './forecastImpact';
import { HealthState } from './health';

/** Body of `POST /forecast`. @public */
export type ClusterForecastRequest = NodeQuestion & {
  /** @remarks `minLength: 1, maxLength: 253` */
  cluster: string;
  /** Page size. Default: 50. @remarks `minimum: 1, maximum: 200` */
  limit?: number;
  /** The `nextCursor` of the previous page. @remarks `minLength: 1, maxLength: 2000` */
  cursor?: string;
  /**
   * What `gate` accepts, each as a finding begins, such as `shop/db=down` or `shop/db=unhealthy`.
   * @remarks `maxItems: 200, items: { maxLength: 600 }`
   */
  accept?: string[];
};

/** How much of a cluster an answer covers. @public */
export interface ClusterCoverage {
  /** Whether StatefulSets may be missing, or their data may be outdated. */
  partial: boolean;
  /** Why the answer is partial, one sentence each. */
  problems: string[];
  /** What no answer covers. */
  notCovered: string;
  /** When the data was current, ISO 8601. */
  asOf: string;
}

/** One app in the forecast for a cluster. @public */
export interface AppForecast extends Pick<
  Forecast,
  | 'outcome'
  | 'impact'
  | 'sentence'
  | 'staysAvailable'
  | 'mayStayAvailable'
  | 'staysDown'
> {
  /** The whole answer, if `sentence` is its summary. */
  details?: string;
  /** `cluster/namespace/name`. */
  id: string;
  /** Entity references. Empty if the app has no owner. */
  owners: string[];
  /** The app's state now. */
  state: HealthState;
  /** Set if only the app's PVCs are left. Its state is then `unknown`. */
  isDeleted?: true;
}

/** Response of `POST /forecast`. @public */
export interface ClusterForecastView extends ClusterCoverage {
  /** The worst outcome of any app. At best `unknown` if the cluster's data is outdated. */
  outcome: ForecastOutcome;
  /** The number of apps by outcome, across all pages. */
  counts: Record<ForecastOutcome, number>;
  /** The impact on all apps together. Unlike `outcome`, it hides no harm behind `blocked` or `unknown`. */
  impact: ForecastImpact;
  /** The number of apps with each label, across all pages, worst harm first. An app can have several. */
  labelCounts: Array<{ label: ForecastLabel; count: number }>;
  /** The number of affected apps that are not healthy now. */
  unhealthy: number;
  total: number;
  /** Worst `impact` first. */
  items: AppForecast[];
  nextCursor?: string;
  /** Whether a pipeline may go ahead, should ask again, or requires an operator. It covers all pages. */
  gate?: {
    decision: 'proceed' | 'wait' | 'stop';
    /** Why it may not. An app's finding begins with the entry that accepts it. */
    findings: string[];
    /** The lesser harms, which stop nothing. */
    notes: string[];
  };
}

/** A node with the replicas that it runs. @public */
export interface NodeSummary {
  name: string;
  zone?: string;
  /** Absent if the node is ready and schedulable. */
  condition?: 'NotReady' | 'SchedulingDisabled';
  replicas: Array<{
    /** `cluster/namespace/name` of its app. */
    app: string;
    name: string;
    role?: 'leader' | 'primary';
    /** What draining the node does to its app. */
    impact?: ForecastImpact;
  }>;
  /** The worst outcome of draining it. */
  drain: ForecastOutcome;
  /** What draining it does to all its apps together. */
  impact: ForecastImpact;
}

/** Response of `GET /nodes`. @public */
export interface NodesView extends ClusterCoverage {
  /** By zone, then by name. */
  items: NodeSummary[];
  /** The apps whose state is `needs-person`, as `cluster/namespace/name`, with their reason codes. */
  actionRequired?: Array<{ app: string; reason: string }>;
}
