import { parseEntityRef } from '@backstage/catalog-model';
import {
  appLink,
  entityPaths,
} from '@stateful-apps/backstage-plugin-common/internal';
import { recoveryNotice } from '@stateful-apps/engine/history';
import {
  AlertRule,
  certificateAlert,
  keysAlert,
  lossAlert,
  Notice,
  ownerDigest,
  protectionAlert,
  scheduleAlert,
  statusAlert,
  storeAlert,
  testAlert,
  toolAlert,
} from '@stateful-apps/engine/notifications';
import { AppOwners } from '../auth/owners';
import { AppRecord } from '../status/AppStore';
import { Alert, AlertSource, Message } from './Alert';
import { AlertRow, AlertTable } from './AlertTable';
import { AppCase, AppCases, FLEET_PAGE } from './AppCases';
import { Incidents } from './Incidents';

/** Fewer alerts of one kind each get their own notification, with its link and its next step. */
const DIGEST_FROM = 5;

/** Everything that an app's owners hear of. */
export const OWNER_RULES: ReadonlyArray<{
  kind: string;
  rule: AlertRule;
  topic: Message['topic'];
  /** The subject of a new alert. Stored rows have it, so it cannot change. */
  by: 'id' | 'name';
}> = [
  { kind: 'status', rule: statusAlert, topic: 'verdict', by: 'id' },
  { kind: 'loss', rule: lossAlert, topic: 'verdict', by: 'id' },
  { kind: 'schedule', rule: scheduleAlert, topic: 'backup', by: 'id' },
  { kind: 'tool', rule: toolAlert, topic: 'backup', by: 'id' },
  { kind: 'test', rule: testAlert, topic: 'backup', by: 'id' },
  { kind: 'store', rule: storeAlert, topic: 'backup', by: 'id' },
  { kind: 'keys', rule: keysAlert, topic: 'backup', by: 'id' },
  { kind: 'protection', rule: protectionAlert, topic: 'backup', by: 'name' },
  {
    kind: 'certificate',
    rule: certificateAlert,
    topic: 'certificate',
    by: 'name',
  },
];

type OwnerAlert = Alert & { app: AppCase; topic: Message['topic'] };

/** The alerts about apps, for the same owners that permissions use. */
export class OwnerAlerts implements AlertSource<OwnerAlert> {
  constructor(
    private readonly options: {
      cases: AppCases;
      table: AlertTable;
      owners: Pick<AppOwners, 'load' | 'of' | 'recipientsOf'>;
      incidents: Incidents;
      /** The entities whose tab lists the app. Never rejects. */
      listedBy(record: AppRecord): Promise<string[]>;
      /** Whether one alert to the administrators stands for the failing backups of all apps. */
      isCovered(): boolean;
      /** Whether a user has turned the app's schedule off through this plugin. */
      wasTurnedOff(record: AppRecord): Promise<boolean>;
    },
  ) {}

  list(): OwnerAlert[] {
    const { cases, table, isCovered } = this.options;
    const alerts: OwnerAlert[] = [];
    for (const app of cases.all())
      for (const { kind, rule, topic, by } of OWNER_RULES) {
        if (
          kind === 'schedule' &&
          app.schedule?.noun === 'backup' &&
          isCovered()
        )
          continue;
        const key = table.keyOf(kind, app.name, app[by]);
        const told = table.told(key);
        const finding = rule(app, told);
        if (finding)
          alerts.push({
            ...finding,
            ...key,
            app,
            appName: app.name,
            topic,
            source: this,
          });
      }
    return alerts;
  }

  async group(alerts: OwnerAlert[]) {
    const { cases, owners, table, wasTurnedOff } = this.options;
    await owners.load(alerts.map(it => it.app.record));
    const upgrade = cases.startOf('upgrade');
    const grouped = [];
    for (const alert of alerts) {
      const { record, view } = alert.app;
      if (alert.kind === 'protection' && (await wasTurnedOff(record))) {
        await table.swap(
          [{ ...alert, from: table.get(alert) }].filter(it => it.from),
        );
        continue;
      }
      // An owner can come from the catalog later.
      const audience =
        owners.of(record).length > 0 ? owners.of(record) : view.entityRefs;
      if (audience.length === 0) continue;
      const isRevealed = (alert.existedAt ?? NaN) < upgrade.at;
      // One Schedule or storage location fails for many apps at once.
      const digestFrom = alert.kind === 'tool' ? 2 : DIGEST_FROM;
      grouped.push({
        ...alert,
        group: `${isRevealed ? 'upgrade' : alert.kind} ${[...audience].sort()}`,
        digestFrom: isRevealed ? 1 : digestFrom,
        pausedUntil: isRevealed ? upgrade.endsAt : undefined,
      });
    }
    return grouped;
  }

  async open(alerts: OwnerAlert[]): Promise<Message> {
    const message = await this.#messageOf(alerts[0], alerts[0].notice!);
    if (alerts.length === 1) return message;
    return {
      ...message,
      notice: ownerDigest(alerts.map(it => it.notice!)),
      // A user who has muted backups still gets a digest that has another problem.
      topic: alerts.every(it => it.topic === message.topic)
        ? message.topic
        : 'verdict',
      link: FLEET_PAGE,
      isDigest: true,
    };
  }

  async close(last: OwnerAlert, rows: AlertRow[]): Promise<Message> {
    const { incidents } = this.options;
    if (rows[0].is_digest) {
      const notice = await incidents.endOfDigest(rows);
      return { ...(await this.#messageOf(last, notice)), link: FLEET_PAGE };
    }
    if (last.kind !== 'status') return this.#messageOf(last, last.notice!);
    const incident = await incidents.of(last.app.record, rows[0]);
    return this.#messageOf(last, recoveryNotice(last.notice!, incident));
  }

  /** Links to the tab of an entity that lists the app, or else to the app's page. */
  async #messageOf(
    { app, kind, topic }: OwnerAlert,
    notice: Notice,
  ): Promise<Message> {
    const { owners, listedBy } = this.options;
    const { ref, entityRefs } = app.view;
    const listing = entityRefs.length > 0 ? await listedBy(app.record) : [];
    const entityRef = entityRefs.find(it => listing.includes(it));
    const { repair, tab } = notice;
    const recipients = await owners.recipientsOf(app.record);
    return {
      ...recipients,
      // An entity's owners can change, so the present owners are stored instead.
      remember: [
        ...owners.of(app.record),
        ...recipients.entityRefs.filter(it => !entityRefs.includes(it)),
      ],
      notice,
      topic,
      name: kind === 'status' ? app.name : `${app.name}:${kind}`,
      link: appLink(
        ref,
        entityRef && entityPaths(parseEntityRef(entityRef)).tabPath,
        new URLSearchParams({ ...(repair && { repair }), ...(tab && { tab }) }),
      ),
    };
  }
}
