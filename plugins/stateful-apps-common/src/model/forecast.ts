import { FailureMode } from './failureModes';
import { ForecastImpact } from './forecastImpact';
import { QuorumView } from './view';

/**
 * A what-if scenario. Numbers are ordinals or replica counts of the
 * StatefulSet.
 *
 * @public
 */
export type ForecastQuestion =
  | {
      /** Several pods stop at once: they crash or are force-deleted. */
      type: 'lose-pods';
      /** @remarks `minItems: 1, maxItems: 100` */
      ordinals: number[];
    }
  | {
      /** Several pods stop at once: they terminate gracefully. */
      type: 'delete-pods';
      /** @remarks `minItems: 1, maxItems: 100` */
      ordinals: number[];
    }
  | {
      /** A node is lost permanently. */
      type: 'lose-node';
      /** @remarks `maxLength: 253, format: dns-subdomain` */
      node: string;
    }
  | {
      /** A node is drained with kubectl drain. */
      type: 'drain-node';
      /** @remarks `maxLength: 253, format: dns-subdomain` */
      node: string;
    }
  | {
      type: 'scale';
      /** @remarks `maximum: 100` */
      replicas: number;
    }
  | {
      /** All pods are replaced, as kubectl rollout restart does. */
      type: 'roll-out';
    }
  | {
      /**
       * Each node is drained as soon as the PodDisruptionBudgets allow, and replaced by a
       * new one in its zone, without its local volumes. Default: all nodes.
       */
      type: 'replace-nodes';
      nodeSelector?: NodeSelector;
      /** Names one node, instead of `nodeSelector`. @remarks `maxLength: 253, format: dns-subdomain` */
      node?: string;
    }
  | {
      /** A zone's nodes are unreachable, and return with their disks. */
      type: 'zone-outage';
      /** @remarks `minLength: 1, maxLength: 63` */
      zone: string;
    };

/** A label selector as for kubectl -l, or a map of labels. @public */
export type NodeSelector = string | Record<string, string>;

/** A scenario that affects nodes, and so can be asked of a whole cluster. @public */
export type NodeQuestion = Extract<
  ForecastQuestion,
  { type: 'drain-node' | 'lose-node' | 'replace-nodes' | 'zone-outage' }
>;

/**
 * The outcomes of a forecast, from best to worst, each with a description.
 * `blocked` and `unknown` can hide a harm, which {@link ForecastImpact} shows.
 *
 * @public
 */
export const FORECAST_OUTCOMES = {
  unaffected: 'The app is not affected.',
  continues: 'The app stays available and recovers automatically.',
  interrupted:
    'Pods stop and return automatically, with their data. Service may stop meanwhile.',
  reduced:
    'The app has fewer pods or a lower failure tolerance until an operator acts.',
  'at-risk':
    'The app may become unavailable: the result depends on timing, or on a quorum that cannot be counted.',
  blocked: 'The operation does not finish without intervention.',
  unknown: 'The outcome depends on something unknown.',
  'quorum-lost':
    'Writes fail until an operator acts. The surviving servers still have the data.',
  'data-lost': 'Data is lost and does not return automatically.',
} as const;

/** From best to worst. @public */
export type ForecastOutcome = keyof typeof FORECAST_OUTCOMES;

/** Something that blocks a step of a scenario. @public */
export interface ForecastBlocker {
  reason:
    | 'DisruptionBudget'
    | 'AntiAffinity'
    | 'PinnedVolume'
    | 'NoNode'
    | 'NodeLost'
    | 'EmptyDir'
    | 'OrderedReady'
    | 'NotReady'
    | 'OnDelete'
    | 'Partition';
  /** `Kind/name` of the blocking object. */
  object: string;
  /** What is blocked, and how to unblock it. */
  sentence: string;
}

/** One step of a scenario, and the state of the app after it. @public */
export interface ForecastStep {
  /** Names of the affected replicas. */
  identities: string[];
  sentence: string;
  /**
   * The typical range of its duration, in seconds. Absent if it is immediate or
   * unknown.
   * @remarks `items: { type: number, minimum: 0 }`
   */
  seconds?: [from: number, to: number];
  /** The quorum after the step. Absent if unknown, and for apps without one. */
  quorum?: QuorumView;
  /**
   * Whether writes continue during the step. Absent for apps without a quorum.
   */
  writes?: 'yes' | 'no' | 'unknown';
  /** What would be lost permanently, one sentence each. */
  lost: string[];
  /** What blocks the step, and how to unblock it. */
  blockers: ForecastBlocker[];
}

/** The predicted result of a scenario, based on the current state. @public */
export interface Forecast {
  outcome: ForecastOutcome;
  /** What the labels show, and what the gate decides on. */
  impact: ForecastImpact;
  /** A summary of the result. */
  sentence: string;
  /** The reason code that the app would then have. Absent if unknown. @remarks `type: string` */
  verdict?: FailureMode;
  /** With `interrupted`: set if other replicas are observed or stated to serve throughout. */
  staysAvailable?: true;
  /** With `interrupted`: set if other pods stay ready, and it is unknown whether they serve. */
  mayStayAvailable?: true;
  /** Set if the outcome is `reduced`, and no replica is left to serve. */
  staysDown?: true;
  /** At most three sentences of a longer `sentence`. */
  summary?: string;
  /** In chronological order. Empty if nothing happens. */
  steps: ForecastStep[];
  /** What is unknown, one sentence each. The steps assume the worst case. */
  notKnown: string[];
}

const IMPACTS: Record<ForecastOutcome, ForecastImpact> = {
  unaffected: { harm: 'none' },
  continues: { harm: 'stays-available' },
  interrupted: { harm: 'temporarily-unavailable' },
  reduced: { harm: 'reduced-capacity' },
  'at-risk': { harm: 'at-risk' },
  blocked: { harm: 'none', isBlocked: true },
  unknown: { harm: 'none', isUnknown: true },
  'quorum-lost': { harm: 'quorum-lost' },
  'data-lost': { harm: 'data-lost' },
};

/** The impact of an outcome that hides no other harm. @internal */
export function impactOf(outcome: ForecastOutcome): ForecastImpact {
  return IMPACTS[outcome];
}

/** Response of `POST /apps/{cluster}/{namespace}/{name}/forecast`. @public */
export interface ForecastView extends Forecast {
  question: ForecastQuestion;
  /** What the forecast takes for granted, one sentence each. */
  notChecked?: string[];
  /** When the data was current, ISO 8601. */
  asOf: string;
}

/** One node to drain, with what that would do to the app. @public */
export interface DrainStep {
  node: string;
  zone?: string;
  /** Names of the replicas on the node. */
  identities: string[];
  /** Whether the leader is among them. */
  leads: boolean;
  forecast: Forecast;
}

/** The recommended order for draining the nodes. @public */
export interface DrainOrder {
  /** What to watch for during the drains. */
  sentence: string;
  /** The nodes that run pods of the app, in drain order. */
  nodes: DrainStep[];
  /**
   * The number of other nodes, which can be drained at any time. Absent without
   * permission to list nodes.
   */
  otherNodes?: number;
}

/** Response of `GET /apps/{cluster}/{namespace}/{name}/drain-order`. @public */
export interface DrainOrderView extends DrainOrder {
  /** When the data was current, ISO 8601. */
  asOf: string;
}
