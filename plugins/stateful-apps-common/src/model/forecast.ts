import { FailureMode } from './failureModes';
import { ForecastImpact } from './forecastImpact';
import { QuorumView } from './view';

/**
 * A what-if scenario. Numbers are ordinals or replica counts of the
 * StatefulSet.
 *
 * - `lose-pods`: pods stop abruptly, as in a crash or a forced deletion.
 * - `delete-pods`: pods are deleted together, and terminate gracefully.
 * - `lose-node`: a host is lost permanently.
 * - `drain-node`: `kubectl drain`.
 * - `replace-nodes`: each node is drained as soon as the PodDisruptionBudgets
 *   allow, and replaced by a new one in its zone, without its local volumes.
 *   `nodeSelector` is as for `kubectl -l`, or a map of labels. `node` names one
 *   node instead. Default: all nodes.
 * - `zone-outage`: a zone's nodes are unreachable, and return with their disks.
 * - `scale`: `kubectl scale`.
 * - `roll-out`: `kubectl rollout restart`.
 *
 * @public
 */
export type ForecastQuestion =
  | { type: 'lose-pods'; ordinals: number[] }
  | { type: 'delete-pods'; ordinals: number[] }
  | { type: 'lose-node'; node: string }
  | { type: 'drain-node'; node: string }
  | { type: 'scale'; replicas: number }
  | { type: 'roll-out' }
  | {
      type: 'replace-nodes';
      nodeSelector?: string | Record<string, string>;
      node?: string;
    }
  | { type: 'zone-outage'; zone: string };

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
