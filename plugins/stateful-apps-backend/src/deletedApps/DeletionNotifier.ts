import { LoggerService } from '@backstage/backend-plugin-api';
import { toError } from '@backstage/errors';
import { groupBy } from '@stateful-apps/backstage-plugin-common/internal';
import { isShortLived, nextDigestAt } from '@stateful-apps/engine/deletedApps';
import { Clock } from '../lib/clock';
import { adviceAfter, retryDelayMs } from '../notifications/failures';
import { FleetController } from '../status/FleetController';
import { Recreations } from '../status/Recreations';
import { FleetWatcher } from '../watch/types';
import { DeletedApps } from './DeletedApps';
import { DeletionSender } from './DeletionSender';
import { KnownApp, KnownApps } from './KnownApps';
import { Telling, ToldDeletions } from './ToldDeletions';
import { watchedRemains } from './watchedRemains';

/** Sweeps follow each other faster while apps come and go. */
const PAUSE_MS = 10_000;
/** Further deletions, and watches that are not live, hold back a notification for at most this many delays. */
const MAX_DELAYS = 5;

/** A deleted app whose owners are to be told. */
interface Due {
  app: KnownApp;
  isShortLived: boolean;
  untold: string[];
}

const namespaceOf = ({ ref }: KnownApp) => `${ref.cluster}/${ref.namespace}`;
const keyOf = (app: KnownApp) =>
  `${app.ref.cluster}/${app.uid}/${app.deletedAt}`;
const tellingsOf = ({ app, untold }: Due): Telling[] =>
  untold.map(recipient => ({ app, recipient }));

/**
 * Decides when the last known owners hear of deleted apps. Long-lived apps get
 * one notification per namespace. Short-lived apps go into each owner's digest.
 */
export class DeletionNotifier {
  /** Thousands of apps can wait for a digest, so each is examined once. */
  #due = new Map<string, Due>();
  /** A `Clock.elapsed` value. */
  #nextAt = -Infinity;
  #failures = 0;

  constructor(
    private readonly options: {
      known: Pick<KnownApps, 'deleted' | 'settle'>;
      deleted: Pick<DeletedApps, 'describe' | 'wasDeletedHere'>;
      told: ToldDeletions;
      sender: DeletionSender;
      fleet: Pick<FleetWatcher, 'clusters'>;
      clusters: Pick<FleetController, 'isDeleted'>;
      recreations: Pick<Recreations, 'absentApp'>;
      /** How long an app must stay away. Absent if notifications are disabled. */
      delayMs?: number;
      clock: Clock;
      logger: LoggerService;
    },
  ) {}

  /** Never rejects. */
  async notify(): Promise<void> {
    const { known, sender, delayMs, clock, logger } = this.options;
    if (clock.elapsed() < this.#nextAt) return;
    const errors: unknown[] = [];
    // One notification that fails must not hold back the others.
    const attempt = (work: Promise<void>) =>
      work.catch(error => void errors.push(error));
    const open = known.deleted().filter(it => !it.isSettled);
    if (delayMs === undefined) await attempt(known.settle(open));
    else {
      const before = this.#due;
      this.#due = new Map();
      for (const app of open) {
        const due = before.get(keyOf(app));
        if (due) this.#due.set(keyOf(app), { ...due, app });
      }
      const fresh = open.filter(it => !this.#due.has(keyOf(it)));
      for (const app of this.#missingLongEnough(fresh, delayMs))
        await attempt(this.#examine(app, delayMs));
      const all = [...this.#due.values()];
      const old = all.filter(it => !it.isShortLived);
      for (const group of groupBy(old, it => namespaceOf(it.app)))
        await attempt(this.#tell(group.flatMap(tellingsOf), false));
      await attempt(this.#sendDigests(all.filter(it => it.isShortLived)));
      await attempt(sender.tellReturns());
    }
    this.#failures = errors.length > 0 ? this.#failures + 1 : 0;
    this.#nextAt =
      clock.elapsed() +
      (this.#failures > 0 ? retryDelayMs(this.#failures) : PAUSE_MS);
    if (this.#failures === 1)
      logger.warn(
        `Cannot notify the owners of deleted apps. ${adviceAfter(errors[0])}`,
        toError(errors[0]),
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

  /** Settles the app, makes it due, or leaves it for the next round. */
  async #examine(app: KnownApp, delayMs: number): Promise<void> {
    const { known, deleted, told, sender, fleet, recreations } = this.options;
    const { hadData, owners, createdAt, claimsSince } = app.last;
    const watcher = fleet.clusters().get(app.ref.cluster)?.watcher;
    const { pods, unknown } = watchedRemains(watcher, app, []);
    const isBlind = unknown.includes('pods') || unknown.includes('claims');
    if (pods.length > 0) return;
    if (isBlind && this.#ageOf(app) < MAX_DELAYS * delayMs) return;
    if (await recreations.absentApp(app.ref)) return;
    await sender.endAlert(app);
    const isSilent =
      !hadData || owners.length === 0 || (await deleted.wasDeletedHere(app));
    const untold = isSilent ? [] : await told.untold(app);
    if (untold.length === 0) {
      await known.settle([app]);
      return;
    }
    const view = await deleted.describe(app);
    this.#due.set(keyOf(app), {
      app,
      untold,
      isShortLived: isShortLived(view, claimsSince ?? createdAt),
    });
  }

  async #sendDigests(apps: Due[]): Promise<void> {
    const { told, clock } = this.options;
    const ready: Telling[][] = [];
    for (const own of groupBy(apps.flatMap(tellingsOf), it => it.recipient)) {
      const sentAt = await told.digestTimes(own[0].recipient);
      if (nextDigestAt(sentAt) <= clock.now()) ready.push(own);
    }
    await this.#tell(ready.flat(), true);
  }

  /** Another backend replica may send a part, so the database says who is left. */
  async #tell(tellings: Telling[], isDigest: boolean): Promise<void> {
    const { known, told, sender } = this.options;
    await sender.tell(tellings, isDigest);
    for (const app of new Set(tellings.map(it => it.app))) {
      const untold = await told.untold(app);
      this.#due.get(keyOf(app))!.untold = untold;
      if (untold.length === 0) await known.settle([app]);
    }
  }
}
