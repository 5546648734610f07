import {
  AppRef,
  HealthState,
  NextStep,
} from '@stateful-apps/backstage-plugin-common';

/** Topic of Backstage's events service under which a {@link VerdictEvent} is published. @public */
export const VERDICT_TOPIC = 'stateful-apps.verdict';

/** Payload of the event for a change of an app's status. @public */
export interface VerdictEvent {
  app: AppRef;
  /** The entities that the StatefulSet is linked to. */
  entityRefs: string[];
  /** When the change was first observed, in ISO 8601. */
  at: string;
  /** The previous state. */
  was: HealthState;
  state: HealthState;
  /** Reason code in PascalCase, stable across versions. */
  reason: string;
  /** The status message, in English. */
  sentence: string;
  /**
   * The expected next step. Absent if there is none, or if the status has
   * changed again.
   */
  next?: NextStep;
}
