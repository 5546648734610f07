import { LoggerService } from '@backstage/backend-plugin-api';
import {
  AppRef,
  DeletedAppView,
  parseAppId,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import {
  appLink,
  groupBy,
} from '@stateful-apps/backstage-plugin-common/internal';
import {
  deletionNotice,
  endedByDeletion,
  isShortLived,
  nextDigestAt,
  returnNotice,
} from '@stateful-apps/engine/deletedApps';
import { ADMIN_RULES, Notice } from '@stateful-apps/engine/notifications';
import { AppOwners } from '../auth/owners';
import { Clock } from '../lib/clock';
import { OutageLog } from '../lib/database/OutageLog';
import { Alert, AlertSource, Message } from '../notifications/Alert';
import { AlertKey, AlertRow, AlertTable } from '../notifications/AlertTable';
import { FLEET_PAGE, idOf } from '../notifications/AppCases';
import { Incidents, lossOf } from '../notifications/Incidents';
import { OWNER_RULES } from '../notifications/OwnerAlerts';
import { AppStore } from '../status/AppStore';
import { FleetController } from '../status/FleetController';
import { Recreations } from '../status/Recreations';
import { FleetWatcher } from '../watch/types';
import { DeletedApps } from './DeletedApps';
import { KnownApp, KnownApps } from './KnownApps';
import { watchedRemains } from './watchedRemains';

const KIND = 'deletion';
/** Further deletions, and watches that are not live, hold back a notification for at most this many delays. */
const MAX_DELAYS = 5;

/** A deleted app that has been examined. */
interface Gone {
  app: KnownApp;
  isShortLived: boolean;
  /** Empty if nobody is to be told. */
  owners: string[];
}

type DeletionAlert = Alert & { ref: AppRef; gone?: Gone; owner?: string };

const namespaceOf = ({ ref }: KnownApp) => `${ref.cluster}/${ref.namespace}`;
const keyOf = (app: KnownApp) => `${idOf(app.ref, app.uid)} ${app.deletedAt}`;

/**
 * Tells the last known owners of deleted apps, and ends those apps' alerts. Long-lived
 * apps get one notification per namespace. Short-lived apps go into each owner's digest.
 */
export class DeletionAlerts implements AlertSource<DeletionAlert> {
  /** Thousands of apps can wait for a digest, so each is examined once. */
  #gone = new Map<string, Gone>();
  readonly #outage: OutageLog;

  constructor(
    private readonly options: {
      known: Pick<KnownApps, 'deleted' | 'settle'>;
      deleted: Pick<DeletedApps, 'describe' | 'wasDeletedHere'>;
      table: AlertTable;
      incidents: Pick<Incidents, 'endOfDigest'>;
      store: Pick<AppStore, 'get'>;
      owners: Pick<AppOwners, 'recipientsFor'>;
      fleet: Pick<FleetWatcher, 'clusters'>;
      clusters: Pick<FleetController, 'isDeleted'>;
      recreations: Pick<Recreations, 'absentApp'>;
      /** How long an app must stay away. Absent if notifications are disabled. */
      delayMs?: number;
      clock: Clock;
      logger: LoggerService;
    },
  ) {
    this.#outage = new OutageLog('Alerts of deleted apps', options.logger);
  }

  /** Examines the newly deleted apps, and settles those with nothing left to send. Never rejects. */
  async sweep(): Promise<void> {
    const { known, delayMs } = this.options;
    const open = known.deleted().filter(it => !it.isSettled);
    try {
      if (delayMs === undefined) return await known.settle(open);
      const gone = new Map(
        open.flatMap(app => {
          const before = this.#gone.get(keyOf(app));
          return before ? [[keyOf(app), { ...before, app }] as const] : [];
        }),
      );
      const fresh = open.filter(it => !gone.has(keyOf(it)));
      for (const app of this.#missingLongEnough(fresh, delayMs)) {
        const examined = await this.#examine(app, delayMs);
        if (examined) gone.set(keyOf(app), examined);
      }
      this.#gone = gone;
      const done = [...gone.values()].filter(it =>
        this.#alertsOf(it).every(each => this.#isSent(each)),
      );
      if (done.length > 0) await known.settle(done.map(it => it.app));
      return this.#outage.succeeded();
    } catch (error) {
      return this.#outage.failed(error);
    }
  }

  list(): DeletionAlert[] {
    const { table, store } = this.options;
    const gone = [...this.#gone.values()].filter(it => !store.get(it.app.ref));
    const returned = table.all(KIND).flatMap(({ subject, told, state }) => {
      const ref = parseAppId(told);
      if (state === 'ended' || !store.get(ref)) return [];
      return {
        kind: KIND,
        subject,
        ref,
        delayMs: 0,
        notice: returnNotice([ref]),
        source: this,
      };
    });
    return [...gone.flatMap(it => this.#alertsOf(it)), ...returned];
  }

  async group(alerts: DeletionAlert[]) {
    const digests = this.options.table.all(KIND).filter(it => it.is_digest);
    return groupBy(alerts, it => it.owner!).flatMap(own => {
      const [{ owner }] = own;
      const sentAt = digests
        .filter(it => it.subject.endsWith(` ${owner}`))
        .map(it => Date.parse(it.at));
      const pausedUntil = nextDigestAt([...new Set(sentAt)]);
      return own.map(it => ({
        ...it,
        digestFrom: 1,
        ...(it.gone!.isShortLived
          ? { group: owner!, pausedUntil }
          : { group: `${owner} ${namespaceOf(it.gone!.app)}` }),
      }));
    });
  }

  async open(alerts: DeletionAlert[]): Promise<Message> {
    const { deleted, owners } = this.options;
    const [{ owner, gone }] = alerts;
    const views: DeletedAppView[] = [];
    for (const it of alerts) views.push(await deleted.describe(it.gone!.app));
    const { first, ...notice } = deletionNotice(views);
    const { entityRefs } = await owners.recipientsFor([owner!]);
    return {
      ...messageOf(first, notice, 'deletion'),
      name: `${stringifyAppRef(first)}:${KIND}:${owner}`,
      entityRefs,
      isDigest: gone!.isShortLived,
    };
  }

  async close(
    { kind, ref }: DeletionAlert,
    rows: AlertRow[],
  ): Promise<Message> {
    if (kind === KIND)
      return messageOf(
        ref,
        returnNotice(rows.map(it => parseAppId(it.told))),
        KIND,
      );
    const { topic = 'verdict' } =
      OWNER_RULES.find(it => it.kind === kind) ?? {};
    return rows[0].is_digest
      ? {
          ...messageOf(
            ref,
            await this.options.incidents.endOfDigest(rows),
            topic,
          ),
          link: FLEET_PAGE,
        }
      : messageOf(ref, endedByDeletion(ref, lossOf(rows[0])), topic);
  }

  /** The deletion for each owner, and the end of every alert for which no recovery can come any more. */
  #alertsOf(gone: Gone): DeletionAlert[] {
    const { table } = this.options;
    const { ref, uid } = gone.app;
    const subjects = { id: idOf(ref, uid), name: stringifyAppRef(ref) };
    const shared = {
      ref,
      gone,
      delayMs: 0,
      notice: endedByDeletion(ref),
      source: this,
    };
    const open = [
      ...OWNER_RULES.map(({ kind, by }) => ({ kind, subject: subjects[by] })),
      ...ADMIN_RULES.map(({ kind }) => ({
        kind: `admin-${kind}`,
        subject: subjects.id,
      })),
    ]
      .map(it => table.keyOf(it.kind, subjects.name, it.subject))
      .filter(it => table.told(it));
    return [
      ...open.map(key => ({ ...shared, ...key, appName: subjects.name })),
      ...gone.owners.map(owner => ({
        ...shared,
        ...{
          kind: KIND,
          subject: `${subjects.id} ${owner}`,
          told: subjects.name,
          owner,
        },
      })),
    ];
  }

  #isSent(key: AlertKey): boolean {
    return (
      key.kind === KIND && this.options.table.get(key)?.state === 'delivered'
    );
  }

  #ageOf({ deletedAt = '' }: KnownApp): number {
    return this.options.clock.now() - Date.parse(deletedAt);
  }

  /** The apps of a namespace are deleted one after another, so the first waits for the last. */
  #missingLongEnough(apps: KnownApp[], delayMs: number): KnownApp[] {
    const gone = apps.filter(it => this.options.clusters.isDeleted(it.ref));
    return groupBy(gone, namespaceOf).flatMap(group => {
      const due = group.filter(it => this.#ageOf(it) >= delayMs);
      const isComplete =
        due.length === group.length ||
        due.some(it => this.#ageOf(it) >= MAX_DELAYS * delayMs);
      return isComplete ? due : [];
    });
  }

  /** @returns `undefined` while the app may still run or return. */
  async #examine(app: KnownApp, delayMs: number): Promise<Gone | undefined> {
    const { deleted, fleet, recreations } = this.options;
    const { hadData, owners, createdAt, claimsSince } = app.last;
    const watcher = fleet.clusters().get(app.ref.cluster)?.watcher;
    const { pods, unknown } = watchedRemains(watcher, app, []);
    const isBlind = unknown.includes('pods') || unknown.includes('claims');
    if (pods.length > 0) return undefined;
    if (isBlind && this.#ageOf(app) < MAX_DELAYS * delayMs) return undefined;
    if (await recreations.absentApp(app.ref)) return undefined;
    if (!hadData || owners.length === 0 || (await deleted.wasDeletedHere(app)))
      return { app, owners: [], isShortLived: false };
    const view = await deleted.describe(app);
    return {
      app,
      owners,
      isShortLived: isShortLived(view, claimsSince ?? createdAt),
    };
  }
}

/** The link goes to the app's page, because its entity can go with it. */
function messageOf(
  ref: AppRef,
  notice: Notice,
  topic: Message['topic'],
): Message {
  const link = appLink(ref, undefined);
  return {
    notice,
    topic,
    link,
    name: stringifyAppRef(ref),
    entityRefs: [],
    reach: 'owners',
  };
}
