import { AuthService, DiscoveryService } from '@backstage/backend-plugin-api';
import { toError } from '@backstage/errors';
import { NotificationService } from '@backstage/plugin-notifications-node';
import { SetupCheck } from '@stateful-apps/backstage-plugin-common';
import {
  AlertFacts,
  assessTestAlert,
  describeUndelivered,
} from '@stateful-apps/engine/setup';
import { AppOwners } from '../auth/owners';
import { withDeadline } from '../lib/async';
import { Clock } from '../lib/clock';
import { FLEET_PAGE } from './AppCases';
import { isPluginMissing, RESPONSE_MS } from './Courier';
import { Outbox } from './Outbox';

/** The fleet page waits at most this long for the notifications plugin. */
const PAGE_MS = 2_000;
const PROBE_MS = 10_000;
const CACHE_MS = 60_000;

/** Finds out whether alerts can be delivered, before an incident does. */
export class AlertDelivery {
  #probed?: { at: number; plugin: Promise<AlertFacts['plugin']> };
  /** A Backstage can replace the notifications service with one that needs no plugin. */
  #hasDelivered = false;

  constructor(
    private readonly options: {
      isEnabled: boolean;
      admins: string[];
      outbox: Pick<Outbox, 'failure'>;
      owners: Pick<AppOwners, 'recipientsFor'>;
      notifications: NotificationService;
      discovery: DiscoveryService;
      auth: AuthService;
      clock: Clock;
    },
  ) {}

  /** For the setup check. Never rejects. */
  async gather(): Promise<AlertFacts> {
    const { admins, owners } = this.options;
    this.#probed = undefined;
    const [facts, { reach }] = await Promise.all([
      this.#known(),
      owners.recipientsFor(admins),
    ]);
    return {
      ...facts,
      hasEmptyAdmins: admins.length > 0 && reach === 'nobody',
    };
  }

  /** Why alerts do not arrive, in words for every user. Never rejects. */
  async problem(): Promise<string | undefined> {
    const facts = withDeadline(this.options.clock, PAGE_MS, this.#known());
    return facts.then(describeUndelivered, () => undefined);
  }

  /** Sends a test alert, which replaces the user's earlier one. Never rejects. */
  async test(user: string): Promise<SetupCheck> {
    const { isEnabled, notifications, clock } = this.options;
    if (!isEnabled) return assessTestAlert({ isEnabled }, user);
    const request = notifications.send({
      recipients: { type: 'entity', entityRef: [user] },
      payload: {
        title: 'Test alert from Stateful apps',
        description: 'You sent it from the setup check. No app is affected.',
        severity: 'high',
        topic: 'verdict',
        link: `${FLEET_PAGE}/setup`,
        scope: 'test-alert',
      },
    });
    try {
      await withDeadline(clock, RESPONSE_MS, request);
      this.#hasDelivered = true;
      return assessTestAlert({ isEnabled }, user);
    } catch (error) {
      const plugin = isPluginMissing(error) ? 'missing' : undefined;
      const failure = toError(error).message;
      return assessTestAlert({ isEnabled, plugin, failure }, user);
    }
  }

  async #known(): Promise<AlertFacts> {
    const { isEnabled, outbox, clock } = this.options;
    if (!isEnabled) return { isEnabled };
    if (!this.#probed || clock.elapsed() >= this.#probed.at + CACHE_MS)
      this.#probed = {
        at: clock.elapsed(),
        plugin: withDeadline(clock, PROBE_MS, this.#probe()).catch(
          () => 'silent',
        ),
      };
    return {
      isEnabled,
      plugin: await this.#probed.plugin,
      failure: outbox.failure,
    };
  }

  /** The plugin has no route for services that sends nothing. Its refusal shows that it runs. */
  async #probe(): Promise<AlertFacts['plugin']> {
    const { discovery, auth } = this.options;
    const url = await discovery.getBaseUrl('notifications');
    const { token } = await auth.getPluginRequestToken({
      onBehalfOf: await auth.getOwnServiceCredentials(),
      targetPluginId: 'notifications',
    });
    const { status, body } = await fetch(`${url}/status`, {
      headers: { authorization: `Bearer ${token}` },
      signal: AbortSignal.timeout(PROBE_MS),
    });
    await body?.cancel();
    if (status === 404) return this.#hasDelivered ? 'present' : 'missing';
    return status === 401 || status >= 500 ? 'silent' : 'present';
  }
}
