import {
  AppRef,
  HealthState,
  NextStep,
} from '@stateful-apps/backstage-plugin-common';

/** Topic of Backstage's events service under which a {@link VerdictEvent} is published. @public */
export const VERDICT_TOPIC = 'stateful-apps.verdict';

/**
 * Payload of the event that an app is judged otherwise than before.
 *
 * @public
 */
export interface VerdictEvent {
  app: AppRef;
  /** Entities that the StatefulSet points back at. */
  entityRefs: string[];
  /** When it was first seen, ISO 8601. */
  at: string;
  /** State until then. */
  was: HealthState;
  state: HealthState;
  /** Machine reason in PascalCase, stable across versions. */
  reason: string;
  /** One English sentence for a person. */
  sentence: string;
  /** What is expected next; left out where nothing is, or where the app has already been judged anew. */
  next?: NextStep;
}
