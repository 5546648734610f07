import { appLink } from '@stateful-apps/backstage-plugin-common/internal';
import {
  ADMIN_RULES,
  adminDigest,
  Notice,
} from '@stateful-apps/engine/notifications';
import { AppOwners } from '../auth/owners';
import { Alert, AlertSource, Message } from './Alert';
import { AlertRow, AlertTable } from './AlertTable';
import { AppCase, AppCases, FLEET_PAGE } from './AppCases';
import { Incidents } from './Incidents';

const FIXED: Notice = {
  title: 'A reported problem with the setup of backups is fixed',
  description:
    'The backend has started without it. The setup check lists any others.',
  severity: 'low',
};

/** After an outage of the store, each app fails when its next backup is due. */
const BACKUP_PAUSE_MS = 6 * 3_600_000;

export const MISSING_STORE = 'missing-backup-store';

type AdminAlert = Alert & { app?: AppCase; problem?: string };

/** What `statefulApps.access.adminGroups` hear of: the setup, lost data, and apps without an owner. */
export class AdminAlerts implements AlertSource<AdminAlert> {
  readonly #setup = new Map<string, Notice>();
  #reachesNobody = false;

  constructor(
    private readonly options: {
      admins: string[];
      cases: AppCases;
      table: AlertTable;
      owners: Pick<
        AppOwners,
        'load' | 'of' | 'problemsOf' | 'recipientsFor' | 'usersOwning'
      >;
      incidents: Incidents;
      delayMs: number;
    },
  ) {}

  /** Whether the alert about the missing store reaches somebody, and so stands for each app's failing backups. */
  get coversBackups(): boolean {
    return (
      this.#setup.has(MISSING_STORE) &&
      this.options.admins.length > 0 &&
      !this.#reachesNobody
    );
  }

  /** Reports a problem of the installation. Its alert ends after a start without this call. */
  report(id: string, notice: Notice): void {
    this.#setup.set(id, notice);
  }

  list(): AdminAlert[] {
    const { admins, cases, table, delayMs } = this.options;
    if (admins.length === 0) return [];
    const ids = new Set([
      ...this.#setup.keys(),
      ...table.all('setup').map(it => it.subject),
    ]);
    const alerts = [...ids].map((subject): AdminAlert => {
      const notice = this.#setup.get(subject);
      const key = { kind: 'setup', subject, source: this };
      return notice
        ? { ...key, told: subject, delayMs: 0, notice }
        : { ...key, delayMs, notice: FIXED };
    });
    const rules = ADMIN_RULES.map(it => ({
      ...it,
      stored: `admin-${it.kind}`,
    })).filter(it => it.kind !== 'backup' || !this.#setup.has(MISSING_STORE));
    for (const app of cases.all())
      for (const { kind: problem, stored: kind, rule } of rules) {
        const key = table.keyOf(kind, app.name, app.id);
        const finding = rule(app, table.told(key));
        if (finding)
          alerts.push({
            ...finding,
            ...key,
            app,
            appName: app.name,
            problem,
            source: this,
          });
      }
    return alerts;
  }

  async group(alerts: AdminAlert[]) {
    const { cases, table, owners } = this.options;
    await owners.load(alerts.map(it => it.app?.record));
    const backupAlertAt = table
      .all('admin-backup')
      .reduce(
        (at, it) =>
          it.state === 'ended' ? at : Math.max(at, Date.parse(it.at)),
        0,
      );
    return alerts
      .filter(it => !it.app || it.problem === 'data' || !this.#isOwned(it.app))
      .map(it => ({
        ...it,
        group: it.app ? 'apps' : it.subject,
        digestFrom: 1,
        pausedUntil:
          it.app &&
          Math.max(
            cases.startOf('first').endsAt,
            it.problem === 'backup' ? backupAlertAt + BACKUP_PAUSE_MS : 0,
          ),
      }));
  }

  async open(alerts: AdminAlert[]): Promise<Message | undefined> {
    const [{ app, notice }] = alerts;
    if (!app) return this.#messageOf(alerts, notice!);
    const problems = alerts.map(it => ({
      kind: it.problem!,
      view: it.app!.view,
      isOwned: this.#isOwned(it.app!),
    }));
    const message = await this.#messageOf(alerts, adminDigest(problems));
    const isOneApp = alerts.every(it => it.appName === app.name);
    // An administrator who owns all these apps gets the owners' alert of each loss.
    const excluded = alerts.every(it => it.problem === 'data')
      ? await this.options.owners.usersOwning(
          alerts.map(it => it.app!.record),
          this.options.admins,
        )
      : [];
    return (
      message && {
        ...message,
        excluded,
        ...(isOneApp && { link: appLink(app.view.ref, undefined) }),
      }
    );
  }

  async close(
    last: AdminAlert,
    rows: AlertRow[],
  ): Promise<Message | undefined> {
    const { incidents } = this.options;
    return this.#messageOf(
      rows,
      last.app ? await incidents.endOfDigest(rows) : FIXED,
    );
  }

  /** An app whose owners the catalog does not report may have some. */
  #isOwned({ record }: AppCase): boolean {
    const { owners } = this.options;
    return owners.of(record).length + owners.problemsOf([record]).length > 0;
  }

  /** Waits while the administrators have no member, because Backstage would accept the alert and deliver nothing. */
  async #messageOf(
    alerts: Array<{ kind: string; subject: string }>,
    notice: Notice,
  ): Promise<Message | undefined> {
    const { admins, owners } = this.options;
    const { reach } = await owners.recipientsFor(admins);
    this.#reachesNobody = reach === 'nobody';
    if (reach !== 'owners') return undefined;
    const [{ kind, subject }] = alerts;
    const isSetup = kind === 'setup';
    return {
      entityRefs: admins,
      reach,
      notice,
      // A user who has muted backups still gets a digest that has another problem.
      topic: alerts.every(it => /setup|backup|keys/.test(it.kind))
        ? 'backup'
        : 'verdict',
      link: isSetup ? `${FLEET_PAGE}/setup` : FLEET_PAGE,
      name: isSetup ? subject : 'administrators',
      isDigest: !isSetup,
    };
  }
}
