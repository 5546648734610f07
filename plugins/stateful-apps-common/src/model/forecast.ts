import { FailureMode } from './failureModes';
import { QuorumView } from './view';

/**
 * A question that begins with "what if". Numbers are ordinals and replicas of
 * the StatefulSet.
 *
 * - `lose-pods`: pods end at once, without leaving: a crash, a forced deletion.
 * - `delete-pods`: pods are deleted together, and end as they are told to.
 * - `lose-node`: a machine is gone, and does not come back.
 * - `drain-node`: `kubectl drain`.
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
  | { type: 'roll-out' };

/** How it would go, from best to worst, each with a line on when it is said. @public */
export const FORECAST_OUTCOMES = {
  unaffected: 'The app is not affected.',
  continues: 'The app stays available and recovers automatically.',
  interrupted:
    'The app is interrupted and recovers automatically. No data is lost.',
  reduced:
    'The app keeps running with reduced capacity until an operator acts.',
  'at-risk':
    'It succeeds only if nothing takes longer than usual: for a while, everything depends on one server.',
  blocked:
    'The operation does not finish without intervention. The app keeps running.',
  unknown: 'The outcome depends on something unknown.',
  'quorum-lost':
    'Writes fail until an operator acts. The surviving servers still have the data.',
  'data-lost': 'Data is lost and does not return automatically.',
} as const;

/** @public */
export type ForecastOutcome = keyof typeof FORECAST_OUTCOMES;

/** What keeps something from going on. @public */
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
  /** `Kind/name` of the object that does it. */
  object: string;
  /** One sentence: what it keeps from what, and what ends that. */
  sentence: string;
}

/** One thing that would happen, and how the app would stand after it. @public */
export interface ForecastStep {
  /** Names of the identities that it happens to. */
  identities: string[];
  sentence: string;
  /** How long it usually takes, from and to, in seconds; left out where it takes no time, or where nobody can tell. */
  seconds?: [from: number, to: number];
  /** Consul: the voters after it; left out where they are not known. */
  quorum?: QuorumView;
  /** Whether writes go on while it happens; left out for apps without a quorum. */
  writes?: 'yes' | 'no' | 'unknown';
  /** What would be lost for good, one sentence each. */
  lost: string[];
  blockers: ForecastBlocker[];
}

/** What would happen, told from what is known now. @public */
export interface Forecast {
  outcome: ForecastOutcome;
  /** How it ends, in one sentence or two. */
  sentence: string;
  /** The verdict that the app would then have; left out where it cannot be told. */
  verdict?: FailureMode;
  /** In the order in which they happen; empty where nothing does. */
  steps: ForecastStep[];
  /** What is not known, one sentence each; the steps take it at its worst. */
  notKnown: string[];
}

/** Answer of `POST /apps/{cluster}/{namespace}/{name}/forecast`. @public */
export interface ForecastView extends Forecast {
  question: ForecastQuestion;
  /** The instant of the data. */
  asOf: string;
}

/** One node to drain, with what that would do to the app. @public */
export interface DrainStep {
  node: string;
  zone?: string;
  /** Names of the identities whose pods it has. */
  identities: string[];
  /** Whether Consul's leader is among them. */
  leads: boolean;
  forecast: Forecast;
}

/** In which order to drain the nodes. @public */
export interface DrainOrder {
  /** What to heed on the way. */
  sentence: string;
  /** The nodes that have pods of the app, the first to drain first. */
  nodes: DrainStep[];
  /** Number of the other nodes, which can be drained at any time; left out where nodes may not be read. */
  otherNodes?: number;
}

/** Answer of `GET /apps/{cluster}/{namespace}/{name}/drain-order`. @public */
export interface DrainOrderView extends DrainOrder {
  /** The instant of the data. */
  asOf: string;
}
