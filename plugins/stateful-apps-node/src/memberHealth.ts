import { createExtensionPoint } from '@backstage/backend-plugin-api';
import {
  MemberDetector,
  MemberParser,
} from '@stateful-apps/backstage-plugin-common';

/**
 * Recognizes one kind of quorum app, and parses its members' responses. The
 * plugin sends the requests, and derives the status, forecasts and prechecks.
 *
 * An exception or an invalid result makes the provider's own apps unknown.
 *
 * @alpha
 */
export interface MemberHealthProvider extends MemberDetector, MemberParser {}

/** Lets a backend module add member health for an app other than Consul. @alpha */
export interface MemberHealthExtensionPoint {
  /**
   * Adds a provider. If several recognize an app, the first applies. Throws if
   * its `id`, `paths` or `lagLimit` is invalid, or if its `id` is taken.
   */
  addProvider(provider: MemberHealthProvider): void;
}

/** The extension point for a {@link MemberHealthProvider}. @alpha */
export const memberHealthExtensionPoint =
  createExtensionPoint<MemberHealthExtensionPoint>({
    id: 'stateful-apps.member-health',
  });
