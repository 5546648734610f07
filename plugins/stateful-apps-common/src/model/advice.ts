import { ObjectRef } from './create';
import { Evidence } from './health';

/** How much may be lost where an advice is not taken, most first. @public */
export type AdviceSeverity = 'high' | 'medium' | 'low';

/** All severities, the gravest first. @public */
export const ADVICE_SEVERITIES: readonly AdviceSeverity[] = [
  'high',
  'medium',
  'low',
];

/** What advice is given on, in the order in which it is looked for. @public */
export const ADVICE_REASONS = [
  'ManagedBySource',
  'NoPersistence',
  'SharedVolume',
  'LeaderProbeKillsSurvivors',
  'ProbeOnWrongPort',
  'ReadinessBlocksStart',
  'NoBootstrapExpect',
  'BootstrapExpectUnlikeReplicas',
  'JoinsOtherNamespace',
  'CannotRejoin',
  'EvenServers',
  'NotKeptApart',
  'LeaveCannotWork',
  'DoesNotLeave',
  'LeaveCutShort',
  'NoDisruptionBudget',
  'RetentionDeletesData',
  'MinQuorumZero',
  'NoBackup',
  'ServiceNotHeadless',
  'NoIndexPage',
  'SamePage',
] as const;

/** Machine reason of an advice, stable across versions. @public */
export type AdviceReason = (typeof ADVICE_REASONS)[number];

/**
 * A change as a person would apply it.
 *
 * @public
 */
export interface AdvicePatch {
  /**
   * - `strategic` and `json`: as `kubectl patch --type` takes it.
   * - `create`: a whole object that does not exist yet, or a `List` of it and what it needs.
   */
  type: 'strategic' | 'json' | 'create';
  /** What it is applied to, or what it makes. */
  object: ObjectRef;
  yaml: string;
  /** Whether Kubernetes refuses it for the object that exists, which then has to be made anew. */
  remakes: boolean;
}

/**
 * One thing about an app that may cost something one day, and what to do about
 * it.
 *
 * @public
 */
export interface AdviceItem {
  reason: AdviceReason;
  severity: AdviceSeverity;
  /** What is the case. */
  sentence: string;
  /** What it may cost. */
  risk: string;
  /** What to do, and what that does to the app while it runs. */
  remedy: string;
  evidence: Evidence[];
  /** Where the change is made: in the object, or in the source that it comes from. */
  where: string;
  /** Left out where the change cannot be told exactly; `remedy` then says what to look for. */
  patch?: AdvicePatch;
  /** Shell commands that do it, each to be run only if the one before has succeeded; with a patch, they expect its YAML in `advice.yaml`. */
  commands?: string[];
}

/** What the app's objects are made from, so that changes belong there. @public */
export interface AdviceSource {
  /** `Operator` stands for whatever sets a controlling `ownerReference`. */
  tool: 'Argo CD' | 'Flux' | 'Helm' | 'Operator';
  /** Its Application, Kustomization, HelmRelease or release, or the owner as `Kind/name`. */
  name: string;
  /** Set if the only marker is a label that other tools can set too. */
  isInferred?: true;
}

/** How many advices there are of each severity. @public */
export type AdviceCounts = Record<AdviceSeverity, number>;

/** All that is advised for one app. @public */
export interface Advice {
  /** The gravest first. */
  items: AdviceItem[];
  /** What could not be looked at and why, one sentence each: without advice on it, it is not known to be well. */
  notChecked: Array<{ reason: AdviceReason; why: string }>;
  /** Left out where no such mark was found. */
  source?: AdviceSource;
}

/** Answer of `GET /apps/{cluster}/{namespace}/{name}/advice`. @public */
export interface AdviceView extends Advice {
  /** The instant of the data. */
  asOf: string;
}
