import { Evidence } from './health';
import { ObjectRef } from './ref';
import { RepairRequest } from './generated/repairRequest';

/** How much is at risk if a recommendation is not applied. @public */
export type AdviceSeverity = 'high' | 'medium' | 'low';

/** All severities, highest first. */
export const ADVICE_SEVERITIES: readonly AdviceSeverity[] = [
  'high',
  'medium',
  'low',
];

/**
 * The reason codes of recommendations, in the order in which they are checked.
 *
 * @public
 */
export const ADVICE_REASONS = [
  'ManagedBySource',
  'VolumeLost',
  'ClaimLeftBehind',
  'CertificateExpires',
  'RecoveryBlocked',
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
  'DisruptionBudgetBlocks',
  'NoReadinessProbe',
  'ReadyBeforeVoting',
  'RetentionDeletesData',
  'MinQuorumZero',
  'AgentTokenLost',
  'NoBackup',
  'SingleCopy',
  'FewCopies',
  'VolumeSizeDrift',
  'ServiceNotHeadless',
  'NoIndexPage',
  'SamePage',
] as const;

/** The code of a recommendation, stable across versions. @public */
export type AdviceReason = (typeof ADVICE_REASONS)[number];

/** A change that an operator can apply with kubectl. @public */
export interface AdvicePatch {
  /**
   * - `strategic` and `json`: the value for `kubectl patch --type`.
   * - `create`: a new object, or a `List` of that object and its dependencies.
   */
  type: 'strategic' | 'json' | 'create';
  /** The object that is patched or created. */
  object: ObjectRef;
  yaml: string;
  /**
   * Whether Kubernetes rejects the change for the existing object, which must
   * then be recreated.
   */
  remakes: boolean;
}

/** A recommendation: one risk in an app's setup, and its fix. @public */
export interface AdviceItem {
  reason: AdviceReason;
  severity: AdviceSeverity;
  /** What was found. */
  sentence: string;
  /** What can go wrong. */
  risk: string;
  /** The fix, and its effect on the running app. */
  remedy: string;
  evidence: Evidence[];
  /**
   * Where to make the change: in the object, or in the source that manages it.
   */
  where: string;
  /**
   * Absent if the exact change cannot be determined; `remedy` then describes
   * what to look for.
   */
  patch?: AdvicePatch;
  /**
   * Shell commands that apply the fix. Run each only if the previous command
   * succeeded. They expect the patch's YAML in `advice.yaml`.
   */
  commands?: string[];
  /** The operations that apply the fix, best first. */
  requests?: RepairRequest[];
  /** Set if `stateful-apps.io/dismissed-recommendations` names its code. */
  isDismissed?: true;
}

/**
 * The tool that manages the app's objects. Changes belong in its source.
 *
 * @public
 */
export interface AdviceSource {
  /** `Operator` is any controller that sets a controlling `ownerReference`. */
  tool: 'Argo CD' | 'Flux' | 'Helm' | 'Operator';
  /** Its Application, Kustomization, HelmRelease or release, or the owner as `Kind/name`. */
  name: string;
  /** Set if the only marker is a label that other tools can set too, or a field manager, which names no Application. */
  isInferred?: true;
}

/** The number of recommendations by severity, without `ManagedBySource` and dismissed ones. @public */
export type AdviceCounts = Record<AdviceSeverity, number>;

/** All recommendations for one app. @public */
export interface Advice {
  /** Highest severity first. */
  items: AdviceItem[];
  /** Skipped checks, each with its reason. A skipped check has not passed. */
  notChecked: Array<{ reason: AdviceReason; why: string }>;
  /** Absent if no marker of a managing tool was found. */
  source?: AdviceSource;
  /** Names the unknown codes in `stateful-apps.io/dismissed-recommendations`. */
  annotationError?: string;
}

/** Response of `GET /apps/{cluster}/{namespace}/{name}/advice`. @public */
export interface AdviceView extends Advice {
  /** When the data was current, ISO 8601. */
  asOf: string;
}
