import {
  LoggerService,
  RootConfigService,
} from '@backstage/backend-plugin-api';
import { toError } from '@backstage/errors';
import { NotificationService } from '@backstage/plugin-notifications-node';
import { stringifyAppRef } from '@stateful-apps/backstage-plugin-common';
import {
  appLink,
  appUidOf,
  groupBy,
  parseAccessRules,
} from '@stateful-apps/backstage-plugin-common/internal';
import {
  dueProblems,
  hasEnded,
  Notice,
  ProblemKind,
  seriousProblems,
  unownedNotice,
  unownedRecovery,
  WaitingProblem,
} from '@stateful-apps/engine/notifications';
import { Knex } from 'knex';
import { AppOwners } from '../auth/owners';
import { Clock, isoTime } from '../lib/clock';
import { Prunable } from '../records/retention';
import { AppRecord, AppStore } from '../status/AppStore';
import { adviceAfter, retryDelayMs } from './failures';
import { readNotificationDelay } from './OwnerNotifier';
import { SentAlerts } from './SentAlerts';

const CHECK_MS = 15_000;
const FLEET_PAGE = '/stateful-apps';
/** Marks a subject that is about the installation, and is kept permanently. */
const ONCE = 'once';
/** Recorded, never sent. */
const FIRST_START = `${ONCE} first-start`;

type Topic = 'verdict' | 'backup';
type Alert = Notice & { topic: Topic; link: string; scope: string };
type Problem = WaitingProblem & { subject: string; record: AppRecord };

const appOf = ({ view, statefulSet }: AppRecord) =>
  `${appUidOf(statefulSet)} ${stringifyAppRef(view.ref)}`;

function parseSubject(subject: string): { kind: string; app: string } {
  const [kind, ...app] = subject.split(' ');
  return { kind, app: app.join(' ') };
}

/**
 * Notifies `statefulApps.access.adminGroups` of what no owner hears about, once
 * across all backend replicas and restarts.
 */
export class AdminAlerts implements Prunable {
  readonly #admins: string[];
  readonly #delayMs: number | undefined;
  readonly #sent: SentAlerts;
  readonly #once = new Map<string, Alert>();
  /** Since when each problem has existed, and each reported one has been over. */
  #presentSince = new Map<string, number>();
  #endedSince = new Map<string, number>();
  #reachesNobody = false;

  constructor(
    private readonly options: {
      config: RootConfigService;
      apps: AppStore;
      owners: Pick<AppOwners, 'load' | 'of' | 'problemsOf' | 'recipientsFor'>;
      notifications: NotificationService;
      knex: Knex;
      clock: Clock;
      logger: LoggerService;
    },
  ) {
    const { config, knex } = options;
    const rules = parseAccessRules(config.getOptional('statefulApps.access'));
    this.#admins = rules?.adminGroups ?? [];
    this.#delayMs = readNotificationDelay(config);
    this.#sent = new SentAlerts(knex);
  }

  /** False without administrators, or while the catalog has no member of their groups. */
  get hasRecipients(): boolean {
    return this.#admins.length > 0 && !this.#reachesNobody;
  }

  /**
   * Sends an alert about the whole installation, once per ID. With the topic
   * `backup`, it also stands for the failing backups of each app.
   */
  sendOnce(id: string, notice: Notice, topic: Topic): void {
    const link = `${FLEET_PAGE}/setup`;
    this.#once.set(`${ONCE} ${id}`, { ...notice, topic, link, scope: id });
  }

  /** Returns a function that stops the alerts. */
  start(): () => void {
    const { clock, logger } = this.options;
    const delayMs = this.#delayMs;
    if (delayMs === undefined || !this.hasRecipients) return () => {};
    let isStopped = false;
    let failures = 0;
    let cancel: () => void;
    const run = async () => {
      try {
        await this.#check(delayMs);
        failures = 0;
      } catch (error) {
        if (++failures === 1 && !isStopped)
          logger.warn(
            `Cannot notify the administrators. ${adviceAfter(error)}`,
            toError(error),
          );
      }
      const waitMs = Math.max(CHECK_MS, retryDelayMs(failures));
      if (!isStopped) cancel = clock.after(waitMs, run);
    };
    cancel = clock.after(CHECK_MS, run);
    return () => {
      isStopped = true;
      cancel();
    };
  }

  /** Forgets the problems of apps that no longer exist. */
  async prune(before: string): Promise<void> {
    const present = new Set([...this.options.apps.records()].map(appOf));
    for (const [subject, at] of await this.#sent.load()) {
      const { kind, app } = parseSubject(subject);
      if (kind !== ONCE && at < before && !present.has(app))
        await this.#sent.remove([subject], at);
    }
  }

  async #check(delayMs: number): Promise<void> {
    const { clock } = this.options;
    const present = this.#presentProblems();
    const sent = await this.#sent.load();
    if (!sent.has(FIRST_START))
      await this.#sent.claim([FIRST_START], isoTime(clock));
    for (const [subject, alert] of this.#once)
      if (!sent.has(subject)) await this.#alert([subject], () => alert);

    const waiting = await this.#unowned(
      present.filter(it => !sent.has(it.subject)),
    );
    const due = dueProblems(waiting, {
      now: clock.now(),
      delayMs,
      firstStartAt: Date.parse(sent.get(FIRST_START) ?? isoTime(clock)),
      backupAlertAt: present
        .filter(it => it.kind === 'backup' && sent.has(it.subject))
        .reduce((at, it) => Math.max(at, Date.parse(sent.get(it.subject)!)), 0),
    });
    if (due.length > 0)
      await this.#alert(
        due.map(it => it.subject),
        (claimed, at) =>
          toAlert(
            due.filter(it => claimed.has(it.subject)),
            at,
          ),
      );
    await this.#endProblems(sent, delayMs);
  }

  #presentProblems(): Problem[] {
    const { apps, clock } = this.options;
    const isCovered = [...this.#once.values()].some(
      it => it.topic === 'backup',
    );
    const problems = [...apps.records()].flatMap(record =>
      seriousProblems(record.view, isoTime(clock))
        .filter(kind => !(isCovered && kind === 'backup'))
        .map(kind => {
          const subject = `${kind} ${appOf(record)}`;
          const since = this.#presentSince.get(subject) ?? clock.now();
          return { kind, subject, since, record, view: record.view };
        }),
    );
    this.#presentSince = new Map(problems.map(it => [it.subject, it.since]));
    return problems;
  }

  /** An app whose owners the catalog does not report may have some. */
  async #unowned(problems: Problem[]): Promise<Problem[]> {
    const { owners } = this.options;
    if (problems.length > 0) await owners.load(problems.map(it => it.record));
    return problems.filter(
      ({ record }) =>
        owners.of(record).length + owners.problemsOf([record]).length === 0,
    );
  }

  /** Waits while the administrators have no member, because Backstage would accept the alert and deliver nothing. */
  async #alert(
    subjects: string[],
    alertOf: (claimed: Set<string>, at: string) => Alert,
  ): Promise<void> {
    const { owners, clock } = this.options;
    const { reach } = await owners.recipientsFor(this.#admins);
    this.#reachesNobody = reach === 'nobody';
    if (reach !== 'owners') return;
    const at = isoTime(clock);
    const claimed = await this.#sent.claim(subjects, at);
    if (claimed.length === 0) return;
    await this.#send(alertOf(new Set(claimed), at)).catch(async error => {
      await this.#sent.remove(claimed, at);
      throw error;
    });
  }

  /** Forgets the problems that have stayed away, and replaces a notification after its last one. */
  async #endProblems(
    sent: Map<string, string>,
    delayMs: number,
  ): Promise<void> {
    const { apps, clock } = this.options;
    const views = new Map([...apps.records()].map(it => [appOf(it), it.view]));
    const open = [...sent.keys()].filter(it => parseSubject(it).kind !== ONCE);
    const ended = open.filter(subject => {
      const { kind, app } = parseSubject(subject);
      const view = views.get(app);
      return view && hasEnded(kind as ProblemKind, view, isoTime(clock));
    });
    this.#endedSince = new Map(
      ended.map(it => [it, this.#endedSince.get(it) ?? clock.now()]),
    );
    for (const subjects of groupBy(open, it => sent.get(it)!)) {
      const at = sent.get(subjects[0])!;
      const over = subjects.filter(
        it => clock.now() - (this.#endedSince.get(it) ?? Infinity) >= delayMs,
      );
      if (!(await this.#sent.remove(over, at))) continue;
      if (over.length < subjects.length) continue;
      const kinds = over.map(it => parseSubject(it).kind);
      await this.#send({
        ...unownedRecovery(kinds),
        ...envelopeOf(kinds, at),
      }).catch(async error => {
        await this.#sent.claim(over, at);
        throw error;
      });
    }
  }

  #send(payload: Alert): Promise<void> {
    return this.options.notifications.send({
      recipients: { type: 'entity', entityRef: this.#admins },
      payload,
    });
  }
}

/** A user who has muted backups still gets a group that has another problem. */
function envelopeOf(kinds: string[], at: string): Omit<Alert, keyof Notice> {
  const isBackup = kinds.every(it => it === 'backup' || it === 'keys');
  return {
    topic: isBackup ? 'backup' : 'verdict',
    link: FLEET_PAGE,
    scope: `unowned:${at}`,
  };
}

function toAlert(problems: Problem[], at: string): Alert {
  const [{ record, view }] = problems;
  return {
    ...unownedNotice(problems),
    ...envelopeOf(
      problems.map(it => it.kind),
      at,
    ),
    ...(problems.every(it => it.record === record) && {
      link: appLink(view.ref, undefined),
    }),
  };
}
