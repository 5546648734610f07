import { FailureMode } from './failureModes';
import { RepairRequest } from './generated/repairRequest';

/**
 * From best to worst. `unknown` ranks below `healing`, so an app that could not
 * be checked never looks better than an app that is recovering.
 *
 * @public
 */
export type HealthState = 'healthy' | 'healing' | 'unknown' | 'needs-person';

/** All states, best first. @public */
export const HEALTH_STATES: readonly HealthState[] = [
  'healthy',
  'healing',
  'unknown',
  'needs-person',
];

/** Whether `a` is strictly worse than `b`. */
export function isWorse(a: HealthState, b: HealthState): boolean {
  return HEALTH_STATES.indexOf(a) > HEALTH_STATES.indexOf(b);
}

/** The worst of some states; `healthy` for none. */
export function worstOf(states: Iterable<HealthState>): HealthState {
  let worst: HealthState = 'healthy';
  for (const state of states) {
    if (isWorse(state, worst)) worst = state;
  }
  return worst;
}

/**
 * One fact that supports a status, with enough detail to look it up.
 *
 * @public
 */
export interface Evidence {
  /**
   * `Kind/name` of the Kubernetes object, or `Consul/<server>` for a member's
   * own response.
   */
  object: string;
  /**
   * The field's path in that object, the queried endpoint, or the name of a
   * remembered value.
   */
  field: string;
  /** The value as text, cut to 200 characters. @remarks `maxLength: 200` */
  value: string;
  /**
   * When the value was read or reported, ISO 8601 in whole seconds. Absent if
   * it equals the view's `asOf`.
   */
  at?: string;
}

/**
 * What the cluster or an operator is expected to do next, and when. Timestamps
 * derive from observed events, not from the time of the assessment.
 *
 * @public
 */
export interface NextStep {
  /**
   * One English sentence: what the app is waiting for, or what an operator must
   * do.
   */
  sentence: string;
  /** When it started, ISO 8601 in whole seconds. Absent if unknown. */
  since?: string;
  /** A shell command that performs the step or shows details. */
  command?: string;
  /**
   * When it is usually finished, ISO 8601 in whole seconds. Absent if unknown,
   * or if it waits for an operator.
   * @remarks `format: date-time`
   */
  by?: string;
  /** The operations that perform the step, best first. Each has its own plan and prechecks. */
  requests?: RepairRequest[];
}

/** The status of one object. @public */
export interface Verdict {
  state: HealthState;
  /** Reason code in PascalCase, stable across versions. */
  reason: string;
  /** The status message, in English. */
  sentence: string;
  /**
   * When this status was first observed, ISO 8601 in whole seconds. Absent
   * while healthy.
   */
  since?: string;
  /** Absent if nothing is expected. */
  next?: NextStep;
  evidence: Evidence[];
}

/** The status of a whole app. @public */
export interface AppVerdict extends Verdict {
  /**
   * Set if only the duration of an outage requires action. It is the status without
   * that rule, by which a waiting caller decides.
   */
  escalatedFrom?: {
    state: HealthState;
    /** @remarks `type: string, pattern: '^[A-Z][A-Za-z]*$'` */
    reason: FailureMode;
  };
  /** @remarks `type: string, pattern: '^[A-Z][A-Za-z]*$'` */
  reason: FailureMode;
  checked?: Checked;
}

/**
 * What the status rests on. With `pods`, the app itself is not queried, and the
 * state `healthy` is shown as Pods ready. Omitted for the kinds `consul` and
 * `web`, which are always queried. It is also omitted if the assessment failed.
 * `members` applies to Patroni, and to apps that a member health provider checks.
 *
 * @public
 */
export type Checked = 'pods' | 'members';
