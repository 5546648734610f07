import { FreshnessState } from '@stateful-apps/backstage-plugin-common';
import { UnreadableObject } from './UnreadableObjects';

/** How current one reflector's part of a resource is. */
export interface ReflectorState {
  state: FreshnessState;
  /** Milliseconds since the epoch. */
  since: number;
  message?: string;
  missingVerb?: 'list' | 'watch';
  /** The objects that are left out, when `partial`. */
  unreadable?: UnreadableObject[];
  /** The previous state, during the first seconds after a stable watch broke. */
  beforeReconnect?: ReflectorState;
}
