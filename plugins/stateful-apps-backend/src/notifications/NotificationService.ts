import {
  AuthService,
  coreServices,
  createServiceFactory,
  createServiceRef,
  DiscoveryService,
} from '@backstage/backend-plugin-api';
import { parseEntityRef } from '@backstage/catalog-model';
import { ResponseError } from '@backstage/errors';
import {
  AppView,
  entityPaths,
  Notice,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import type { AppOwners, OwnedApp } from '../auth/owners';

/** One notification, as Backstage's notifications take it. */
export interface Notification {
  recipients: {
    type: 'entity';
    /** Of components their owners are meant, of groups their members. */
    entityRef: string[];
  };
  payload: Pick<Notice, 'title' | 'description' | 'severity'> & {
    link: string;
    topic: string;
    /** A later one of the same scope takes the place of the earlier. */
    scope: string;
  };
}

/** What is used of Backstage's notification service. */
export interface NotificationService {
  send(notification: Notification): Promise<void>;
}

const PLUGIN = 'notifications';

/** Sends notifications by the API of the notifications backend. */
class HttpNotificationService implements NotificationService {
  readonly #auth: AuthService;
  readonly #discovery: DiscoveryService;

  constructor(options: { auth: AuthService; discovery: DiscoveryService }) {
    this.#auth = options.auth;
    this.#discovery = options.discovery;
  }

  async send(notification: Notification): Promise<void> {
    const { token } = await this.#auth.getPluginRequestToken({
      onBehalfOf: await this.#auth.getOwnServiceCredentials(),
      targetPluginId: PLUGIN,
    });
    const response = await fetch(await this.#discovery.getBaseUrl(PLUGIN), {
      method: 'POST',
      headers: {
        Authorization: `Bearer ${token}`,
        'Content-Type': 'application/json',
      },
      body: JSON.stringify(notification),
    });
    if (!response.ok) throw await ResponseError.fromResponse(response);
  }
}

/**
 * Backstage's notification service. Services are found by their id, so that one
 * which is provided for `@backstage/plugin-notifications-node` is used here,
 * too; else the notifications backend is asked by HTTP, wherever it runs.
 */
export const notificationServiceRef = createServiceRef<NotificationService>({
  id: 'notifications.service',
  defaultFactory: async service =>
    createServiceFactory({
      service,
      deps: { auth: coreServices.auth, discovery: coreServices.discovery },
      factory: deps => new HttpNotificationService(deps),
    }),
});

/** As long as the notifications backend keeps them. */
const MAX_TITLE = 255;
const MAX_SCOPE = 255;

/** Resolves an app to the recipients of its notifications. */
export type Recipients = Pick<AppOwners, 'recipientsOf'>;

/** Sends a notice to the same owners that permissions use. */
export async function notifyOwners(
  to: { notifications: NotificationService; owners: Recipients },
  app: OwnedApp,
  notice: Notice,
  topic: 'verdict' | 'backup' = 'verdict',
): Promise<void> {
  const entityRef = await to.owners.recipientsOf(app);
  if (entityRef.length === 0) return;
  await to.notifications.send({
    recipients: { type: 'entity', entityRef },
    payload: toPayload(app.view, notice, topic),
  });
}

/** A notice to the owners of an app, in one thread for each app, that leads to its tab. */
function toPayload(
  { ref, entityRefs }: Pick<AppView, 'ref' | 'entityRefs'>,
  { title, description, severity }: Notice,
  topic: 'verdict' | 'backup',
): Notification['payload'] {
  const app = stringifyAppRef(ref);
  // A backup notification must not replace one about the app's status.
  const scope = topic === 'verdict' ? app : `${app}:${topic}`;
  return {
    title: title.slice(0, MAX_TITLE),
    description,
    severity,
    link: entityPaths(parseEntityRef(entityRefs[0])).tabPath,
    topic,
    scope: scope.slice(-MAX_SCOPE),
  };
}
