import { AuthService } from '@backstage/backend-plugin-api';
import { NotAllowedError } from '@backstage/errors';
import {
  AppListView,
  AppRef,
  AppStreamMessage,
  AppView,
  statefulAppsAppReadPermission,
  stringifyAppRef,
  TimelineView,
} from '@stateful-apps/backstage-plugin-common';
import { EARLIER_APP } from '../auth/AppAuthorizer';
import { AppAccess } from '../auth/createAppAccess';
import { LogsAccess } from '../auth/LogsAccess';
import { DeletedApps } from '../deletedApps/DeletedApps';
import { Clock } from '../lib/clock';
import { CallOptions } from '../lib/http';
import { AppStore } from '../status/AppStore';
import { EntityPolls } from './EntityPolls';
import { EntityScopes, ReaderScope, readerScope } from './readerScope';

/**
 * Limits callers to the apps that they may read, and to those apps' clusters.
 */
export class ReadAccess {
  readonly #logs: LogsAccess;
  readonly #polls: EntityPolls<ReaderScope>;
  readonly #entityScopes: EntityScopes;

  constructor(
    private readonly options: AppAccess & {
      store: AppStore;
      deleted?: Pick<DeletedApps, 'readable'>;
      clock: Clock;
      auth: AuthService;
    },
  ) {
    this.#logs = new LogsAccess(options);
    this.#polls = new EntityPolls(options.clock);
    this.#entityScopes = new EntityScopes(options);
  }

  /** @throws NotAllowedError if the caller may not read any app. */
  readonly scope = (_input: unknown, { credentials }: CallOptions) =>
    readerScope(this.options, credentials);

  /** The list of an entity's apps is polled, so its scope is kept for a while. */
  async listWithScope(
    { entityRef }: { entityRef?: string },
    call: CallOptions,
    list: (scope: ReaderScope) => Promise<AppListView>,
  ): Promise<AppListView> {
    const load = () => this.#entityScopes.of(call.credentials);
    return entityRef
      ? this.#polls.serve(entityRef, call.credentials, load, list)
      : list(await readerScope(this.options, call.credentials));
  }

  readonly requireLogs = async (
    { ref }: { ref: AppRef },
    call: CallOptions,
  ) => {
    const why = await this.#logs.refusalOf(ref, call.credentials);
    if (why !== undefined) throw new NotAllowedError(why);
  };

  /** A deleted app has no owners, so its last known ones count. */
  readonly requireTimeline = ({ ref }: { ref: AppRef }, call: CallOptions) =>
    this.options.authorizer.requireRead({ ref }, call).catch(async refusal => {
      const couldRead = await this.options.authorizer.matcher(
        statefulAppsAppReadPermission,
        call.credentials,
      );
      const id = stringifyAppRef(ref);
      const found = this.options.deleted?.readable(
        app => stringifyAppRef(app.ref) === id && couldRead(app),
      );
      if (!found?.length) throw refusal;
    });

  /** Removes what belongs to an earlier app of this name, and output that requires the logs permission. */
  async presentTimeline(
    view: TimelineView,
    { ref }: { ref: AppRef },
    { credentials }: CallOptions,
  ): Promise<TimelineView> {
    const { readsEarlier, present } =
      await this.options.authorizer.readableSets(ref, credentials);
    const since = Date.parse(present?.creationTimestamp ?? '');
    const isEarlier = (at: string) => !(Date.parse(at) >= since);
    const items = await Promise.all(
      view.items
        // Actions name users and their reasons, which belong to the earlier app's owners.
        .filter(
          ({ lane, at }) => readsEarlier || lane !== 'action' || !isEarlier(at),
        )
        .map(entry =>
          this.#logs.filter(
            entry,
            ref,
            credentials,
            isEarlier(entry.at) ? EARLIER_APP : undefined,
          ),
        ),
    );
    return { ...view, items };
  }

  /** Marks the siblings that the caller may read, and removes probe output unless the caller may read the app's logs. */
  async present(
    stored: AppView,
    { credentials }: CallOptions,
  ): Promise<AppView> {
    const mayRead =
      stored.siblings &&
      (await readerScope(this.options, credentials).catch(() => undefined))
        ?.readable;
    const view: AppView = mayRead
      ? {
          ...stored,
          siblings: stored.siblings?.map(it => {
            const record = this.options.store.get({
              ...stored.ref,
              name: it.name,
            });
            return record && mayRead(record) ? { ...it, isReadable: true } : it;
          }),
        }
      : stored;
    const isHidden =
      view.identities.some(it => it.probeOutput) &&
      // An unavailable policy hides the output, and not the status.
      (await this.#logs.refusalOf(view.ref, credentials).catch(() => true));
    if (!isHidden) return view;
    return {
      ...view,
      identities: view.identities.map(it => ({
        ...it,
        probeOutput: undefined,
      })),
    };
  }

  async *presentAll(
    messages: AsyncIterable<AppStreamMessage>,
    options: CallOptions,
  ): AsyncGenerator<AppStreamMessage> {
    for await (const message of messages) {
      yield message.type === 'view'
        ? { ...message, view: await this.present(message.view, options) }
        : message;
    }
  }
}
