import { LoggerService } from '@backstage/backend-plugin-api';
import {
  ANNOTATION_BACKUP_SCHEDULE,
  AppRef,
  AppView,
  KUBERNETES_ID_ANNOTATION,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { appUidOf } from '@stateful-apps/backstage-plugin-common/internal';
import { Knex } from 'knex';
import { AppOwners } from '../auth/owners';
import { Clock, isoTime } from '../lib/clock';
import { OutageLog } from '../lib/database/OutageLog';
import { appColumns, chunkRows } from '../lib/database/queries';
import { AppRecord, AppStore } from '../status/AppStore';
import { FleetController } from '../status/FleetController';
import { ClusterStore, FleetWatcher } from '../watch/types';

const TABLE = 'known_apps';
const KEY = ['cluster', 'namespace', 'name'];

const SWEEP_MS = 15_000;
/** Apps that appear or vanish together are written together. */
const SOON_MS = 1_000;
/** Owners change without a change of the app, and are cached this long. */
const REFRESH_MS = 60_000;
/** Only another backend replica's work changes a deleted app's row. */
const RELOAD_MS = 600_000;
const MAX_CLAIMS = 100;

/** An app as it was last seen. */
export interface KnownApp {
  ref: AppRef;
  /** From `appUidOf`. */
  uid: string;
  last: {
    createdAt?: string;
    /** When its oldest PVC was created, if that was before the StatefulSet. */
    claimsSince?: string;
    /** The UID of the StatefulSet, if an operation has recreated it. */
    setUid?: string;
    /** With `templateLabels`, they decide which entities select the app. */
    labels: Record<string, string>;
    templateLabels: Record<string, string>;
    owners: string[];
    claims: string[];
    /** The UIDs of those PVCs. Absent in the records of earlier releases. */
    claimUids?: string[];
    /** The value of its schedule annotation. */
    schedule?: string;
    /** Whether it had PVCs, backups or Consul data at any time. */
    hadData: boolean;
  };
  deletedAt?: string;
  /** When its cluster was first found to be no longer listed. The app may still run. */
  unlistedAt?: string;
  /** Whether a backend replica has sent its notification, or ruled it out. */
  isSettled?: boolean;
}

interface Row extends AppRef {
  uid: string;
  record: string;
  deleted_at: string | null;
  settled_at: string | null;
  unlisted_at: string | null;
}

interface Options {
  knex: Knex;
  store: AppStore;
  clusters: Pick<FleetController, 'isGone' | 'isDeleted'>;
  fleet: Pick<FleetWatcher, 'clusters'>;
  owners: Pick<AppOwners, 'load' | 'of'>;
  clock: Clock;
  logger: LoggerService;
  /** Called on the one backend replica that first finds an app missing. */
  onDeleted(ref: AppRef, at: string): Promise<void>;
}

function claimsOf({ identities, leftoverClaims }: AppView) {
  return [
    ...identities.flatMap(it => it.volumes.flatMap(({ claim }) => claim ?? [])),
    ...leftoverClaims,
  ];
}

function isAbsent({ deletedAt, unlistedAt }: KnownApp): boolean {
  return Boolean(deletedAt ?? unlistedAt);
}

function hasData(view: AppView): boolean {
  return (
    claimsOf(view).length > 0 ||
    view.backup?.lastAt !== undefined ||
    (view.kind === 'consul' &&
      view.identities.some(it => it.data === 'present'))
  );
}

/** Remembers each app beyond its StatefulSet, and finds those that were deleted or whose cluster is no longer listed. */
export class KnownApps {
  readonly #apps = new Map<string, KnownApp>();
  /** The last records of apps with news that the database lacks. */
  readonly #unsaved = new Map<string, AppRecord>();
  readonly #outage: OutageLog;
  #refreshAt = -Infinity;
  #reloadAt = -Infinity;

  private constructor(private readonly options: Options) {
    this.#outage = new OutageLog('Records of deleted apps', options.logger);
  }

  static async load(options: Options): Promise<KnownApps> {
    const known = new KnownApps(options);
    known.#take(await options.knex<Row>(TABLE));
    return known;
  }

  all(): KnownApp[] {
    return [...this.#apps.values()];
  }

  /** The apps that were deleted, and have not returned. */
  deleted(): KnownApp[] {
    const { store } = this.options;
    return this.all().filter(it => it.deletedAt && !store.get(it.ref));
  }

  /** An app as it is now or, if it was deleted, as it was last seen. */
  lastSeen(ref: AppRef): KnownApp | undefined {
    const { store, owners } = this.options;
    const key = stringifyAppRef(ref);
    const known = this.#apps.get(key);
    const record = store.get(ref) ?? this.#unsaved.get(key);
    if (!record) return known;
    const row = rowOf(record, owners.of(record), known);
    return { ref, uid: row.uid, last: JSON.parse(row.record) };
  }

  /**
   * @param onSwept - Called after each search for deleted apps.
   * @returns a function that stops it.
   */
  start(onSwept: () => Promise<void>): () => void {
    const { store, clock } = this.options;
    let cancel = () => {};
    let state: 'idle' | 'soon' | 'busy' | 'stopped' = 'idle';
    let hasNews = false;
    const schedule = () => {
      if (state === 'stopped') return;
      cancel();
      state = hasNews ? 'soon' : 'idle';
      cancel = clock.after(hasNews ? SOON_MS : SWEEP_MS, async () => {
        state = 'busy';
        hasNews = false;
        await this.#sweep().then(
          () => this.#outage.succeeded(),
          error => this.#outage.failed(error),
        );
        if (state === 'busy') await onSwept();
        schedule();
      });
    };
    const unsubscribe = store.subscribe(change => {
      if (change.type === 'removed')
        this.#unsaved.set(stringifyAppRef(change.ref), change.last);
      else if (!this.#observe(change.record)) return;
      hasNews = true;
      if (state === 'idle') schedule();
    });
    schedule();
    return () => {
      state = 'stopped';
      unsubscribe();
      cancel();
    };
  }

  /** Records that the notification of deleted apps was sent, or ruled out. */
  async settle(apps: readonly KnownApp[]): Promise<void> {
    for (const app of apps) {
      await this.#row(app)
        .whereNotNull('deleted_at')
        .update({ settled_at: isoTime(this.options.clock) });
      app.isSettled = true;
    }
  }

  async prune(before: string): Promise<void> {
    const { knex } = this.options;
    // Only a deletion ends the need for these. An app of an unlisted cluster can return.
    await knex('recreations')
      .whereIn(KEY, knex(TABLE).select(KEY).where('deleted_at', '<', before))
      .delete();
    await this.options
      .knex(TABLE)
      .where('deleted_at', '<', before)
      .orWhere('unlisted_at', '<', before)
      .delete();
  }

  #row({ ref, uid }: KnownApp) {
    return this.options.knex<Row>(TABLE).where({ ...appColumns(ref), uid });
  }

  #take(rows: readonly Row[]): void {
    for (const row of rows) {
      const key = stringifyAppRef(row);
      try {
        this.#apps.set(key, {
          ref: appColumns(row),
          uid: row.uid,
          last: JSON.parse(row.record),
          deletedAt: row.deleted_at ?? undefined,
          unlistedAt: row.unlisted_at ?? undefined,
          isSettled: row.settled_at !== null,
        });
      } catch {
        this.options.logger.warn(`The stored record of ${key} is damaged.`);
      }
    }
  }

  /** Returns whether the record has news that cannot wait for the next refresh. */
  #observe(record: AppRecord): boolean {
    const key = stringifyAppRef(record.view.ref);
    const known = this.#apps.get(key);
    const isNews =
      known?.uid !== appUidOf(record.statefulSet) ||
      isAbsent(known) ||
      (!known.last.hadData && hasData(record.view));
    if (isNews) this.#unsaved.set(key, record);
    return isNews;
  }

  async #sweep(): Promise<void> {
    const { store, clusters, fleet, clock, knex } = this.options;
    if (clock.elapsed() >= this.#refreshAt) {
      this.#refreshAt = clock.elapsed() + REFRESH_MS;
      for (const record of store.records())
        this.#unsaved.set(stringifyAppRef(record.view.ref), record);
    }
    await this.#save();
    for (const [key, app] of [...this.#apps]) {
      const isListed = fleet.clusters().has(app.ref.cluster);
      if ((app.deletedAt && isListed) || store.get(app.ref)) continue;
      if (!clusters.isGone(app.ref)) continue;
      if (clusters.isDeleted(app.ref)) {
        await this.#markDeleted(app);
      } else if (!isListed && !this.#isRenamed(app)) {
        // The cluster may be lost, and the app's page leads to its copies.
        await this.#markUnlisted(app);
      } else {
        // What happens to an app that is not watched is unknown.
        await this.#row(app).delete();
        this.#apps.delete(key);
      }
    }
    if (clock.elapsed() < this.#reloadAt) return;
    this.#reloadAt = clock.elapsed() + RELOAD_MS;
    const absent = this.all().filter(it => isAbsent(it) && !store.get(it.ref));
    if (absent.length === 0) return;
    const rows = await knex<Row>(TABLE)
      .whereNotNull('deleted_at')
      .orWhereNotNull('unlisted_at');
    for (const { ref } of absent) this.#apps.delete(stringifyAppRef(ref));
    this.#take(rows.filter(it => !this.#apps.has(stringifyAppRef(it))));
  }

  /** Whether the same StatefulSet is watched under another cluster's name. */
  #isRenamed({ ref, uid }: KnownApp): boolean {
    const { store, fleet } = this.options;
    return [...fleet.clusters().keys()].some(cluster => {
      const record = store.get({ ...ref, cluster });
      return record && appUidOf(record.statefulSet) === uid;
    });
  }

  async #markUnlisted(app: KnownApp): Promise<void> {
    if (app.unlistedAt) return;
    const at = isoTime(this.options.clock);
    await this.#row(app).whereNull('unlisted_at').update({ unlisted_at: at });
    app.unlistedAt = at;
  }

  async #markDeleted(app: KnownApp): Promise<void> {
    const at = isoTime(this.options.clock);
    const isFirst = await this.#row(app)
      .whereNull('deleted_at')
      .update({ deleted_at: at, unlisted_at: null });
    // Another backend replica may have seen the deletion first.
    const row = isFirst ? undefined : await this.#row(app).first();
    app.deletedAt = row?.deleted_at ?? at;
    app.isSettled = Boolean(row?.settled_at);
    if (isFirst) await this.options.onDeleted(app.ref, at);
  }

  async #save(): Promise<void> {
    const { knex, owners, store, fleet } = this.options;
    const records = [...this.#unsaved];
    if (records.length === 0) return;
    await owners.load(records.map(([, record]) => record));
    const changed = records.flatMap(([key, record]) => {
      const before = this.#apps.get(key);
      const present = owners.of(record);
      // Whatever gave a deleted app its owners can have gone with it.
      const isOwnerless = present.length === 0 && !store.get(record.view.ref);
      const kept = isOwnerless && before?.uid === appUidOf(record.statefulSet);
      const row = rowOf(
        record,
        kept ? before.last.owners : present,
        before,
        fleet.clusters().get(record.view.ref.cluster)?.watcher?.store,
      );
      const isSame =
        before?.uid === row.uid &&
        !isAbsent(before) &&
        JSON.stringify(before.last) === row.record;
      return isSame ? [] : row;
    });
    for (const rows of chunkRows(changed)) {
      await knex<Row>(TABLE).insert(rows).onConflict(KEY).merge();
      this.#take(rows);
    }
    for (const [key, record] of records)
      if (this.#unsaved.get(key) === record) this.#unsaved.delete(key);
  }
}

/** PVCs can go before their StatefulSet does, so what an app has had stays recorded. */
function rowOf(
  { view, statefulSet }: AppRecord,
  owners: string[],
  before: KnownApp | undefined,
  objects?: ClusterStore,
): Row {
  const uid = appUidOf(statefulSet);
  const earlier = before?.uid === uid ? before.last : undefined;
  const present = claimsOf(view);
  const claims = new Set([
    ...(earlier?.claims ?? []),
    ...present.map(it => it.name),
  ]);
  const claimUids = new Set([
    ...(earlier?.claimUids ?? []),
    ...present.flatMap(it => it.uid ?? []),
  ]);
  const isLinked =
    view.entityRefs.length > 0 ||
    KUBERNETES_ID_ANNOTATION in statefulSet.labels;
  const { creationTimestamp: createdAt = '', namespace } = statefulSet;
  const [claimsSince] = [...claims]
    .map(it => objects?.find('persistentvolumeclaims', it, namespace))
    .map(it => it?.creationTimestamp)
    .concat(earlier?.claimsSince)
    .filter(at => at && Date.parse(at) < Date.parse(createdAt))
    .sort();
  const last: KnownApp['last'] = {
    createdAt: statefulSet.creationTimestamp,
    claimsSince,
    ...(statefulSet.uid !== uid && { setUid: statefulSet.uid }),
    labels: statefulSet.labels,
    templateLabels: statefulSet.templateLabels,
    // The catalog can be down, or lose the entity before its StatefulSet goes.
    owners:
      owners.length === 0 && isLinked && earlier
        ? earlier.owners
        : [...new Set(owners)],
    claims: [...claims].slice(-MAX_CLAIMS),
    claimUids: [...claimUids].slice(-MAX_CLAIMS),
    schedule: statefulSet.annotations[ANNOTATION_BACKUP_SCHEDULE],
    hadData: earlier?.hadData || hasData(view),
  };
  return {
    ...appColumns(view.ref),
    uid,
    record: JSON.stringify(last),
    deleted_at: null,
    settled_at: null,
    unlisted_at: null,
  };
}
