import {
  AuthService,
  BackstageCredentials,
} from '@backstage/backend-plugin-api';
import {
  AppListView,
  AppRef,
  AppRemains,
  DeletedAppView,
  LABEL_INSTANCE,
  LABEL_MANAGED_BY,
  MANAGED_BY,
  ObjectChange,
  statefulAppsAppReadPermission,
  statefulAppsSnapshotDownloadPermission,
} from '@stateful-apps/backstage-plugin-common';
import {
  RemoteSnapshot,
  VolumeSnapshotFacts,
} from '@stateful-apps/backstage-plugin-common/internal';
import {
  AppResource,
  CreateGateway,
} from '@stateful-apps/backstage-plugin-node';
import { isForeignBackup } from '@stateful-apps/engine/backups';
import { AppAuthorizer } from '../auth/AppAuthorizer';
import { matchesOwners } from '../auth/matchesOwners';
import { SnapshotOwners } from '../auth/SnapshotOwners';
import { RemoteSnapshots } from '../status/RemoteSnapshots';
import { contentKeys, recordKey, wereOwners } from '../status/snapshotRecords';
import { BackupRepository } from '../consulBackups/types';
import { readKubeObject } from '../gateway/kubeObject';
import { TimelineStore } from '../history/timeline/TimelineStore';
import { Clock } from '../lib/clock';
import { retainedIn } from '../watch/imports';
import { FleetWatcher } from '../watch/types';
import { KnownApp, KnownApps } from './KnownApps';
import { RetainedRemains, retainedRemains } from './retainedRemains';
import { toolRemains } from './toolRemains';
import { watchedRemains } from './watchedRemains';

/** The page does not wait longer for the names of Secrets. */
const SECRETS_TIMEOUT_MS = 3_000;
/** Pages poll, and each list of Secrets is a request. */
const SECRETS_CACHE_MS = 15_000;
/** The end of a deleted app's timeline. */
const LAST_ENTRIES = 50;
/** How long an owner's list shows a deletion. It spans a weekend. */
const RECENT_MS = 3 * 24 * 3_600_000;
const MAX_RECENT = 5;
const MAX_CONTENTS = 100;

/** Describes deleted apps, with what remains of their data. */
export class DeletedApps {
  readonly #secretLists = new Map<
    string,
    { at: number; names: Promise<string[]> }
  >();

  constructor(
    private readonly options: {
      known: Pick<KnownApps, 'deleted' | 'lastSeen'>;
      fleet: Pick<FleetWatcher, 'clusters'>;
      /** Absent if backups are disabled. */
      backups?: Pick<BackupRepository, 'list'>;
      snapshotOwners: Pick<SnapshotOwners, 'recordsIn'>;
      remoteSnapshots: Pick<RemoteSnapshots, 'of' | 'missing'>;
      createGateway: Pick<CreateGateway, 'listObjects'>;
      authorizer: Pick<AppAuthorizer, 'matcher'>;
      auth: AuthService;
      timelines: Pick<TimelineStore, 'list'>;
      clock: Clock;
    },
  ) {}

  /** The deleted apps that a caller could read, judged with their last known owners. */
  readable(mayRead: (app: AppResource) => boolean = () => true): KnownApp[] {
    return this.options.known
      .deleted()
      .filter(({ ref, last }) => mayRead({ ref, owners: last.owners }));
  }

  /**
   * For a list by owner: some apps with data that were recently deleted outside
   * this plugin, the oldest apps first.
   *
   * @param claims - The caller's ownership claims, if it asks for its own apps.
   */
  async recent(
    request: { owners?: string[]; couldRead?: (app: AppResource) => boolean },
    claims: readonly string[] | false | undefined,
  ): Promise<KnownApp[]> {
    if (!claims && !request.owners) return [];
    const isWanted = (app: AppResource) =>
      (!claims || app.owners.some(it => claims.includes(it))) &&
      matchesOwners(app.owners, request) &&
      (request.couldRead?.(app) ?? true);
    const since = new Date(this.options.clock.now() - RECENT_MS).toISOString();
    const startOf = ({ last }: KnownApp) =>
      last.claimsSince ?? last.createdAt ?? '';
    const candidates = this.options.known
      .deleted()
      .filter(it => it.last.hadData && it.deletedAt! > since)
      .filter(({ ref, last }) => isWanted({ ref, owners: last.owners }))
      .sort((a, b) => (startOf(a) < startOf(b) ? -1 : 1))
      .slice(0, 2 * MAX_RECENT);
    const isExpected = await Promise.all(
      candidates.map(it => this.wasDeletedHere(it).catch(() => false)),
    );
    return candidates.filter((_, i) => !isExpected[i]).slice(0, MAX_RECENT);
  }

  async wasDeletedHere({ ref, last }: KnownApp): Promise<boolean> {
    const { items } = await this.options.timelines.list(ref, {
      limit: LAST_ENTRIES,
    });
    const latest = items.find(it => it.reason.startsWith('App'));
    return (
      latest?.reason === 'AppDeleted' &&
      Date.parse(latest.at) >= Date.parse(last.createdAt ?? '')
    );
  }

  /** The field of an app list, which is absent without deleted apps. */
  async describeAll(
    apps: KnownApp[] | undefined,
    credentials: BackstageCredentials,
  ): Promise<Pick<AppListView, 'deleted'>> {
    if (!apps?.length) return {};
    return {
      deleted: await Promise.all(
        apps.map(it => this.describe(it, credentials)),
      ),
    };
  }

  /** Without credentials, it has what the app's owners may see, and no Secrets: those cost a request. */
  async describe(
    app: KnownApp,
    credentials?: BackstageCredentials,
  ): Promise<DeletedAppView> {
    const { ref, deletedAt = '' } = app;
    const { owners, schedule } = app.last;
    return {
      ref,
      deletedAt,
      ...(owners.length > 0 && { owners }),
      ...(schedule && { schedule }),
      ...(await this.#remains(app, credentials)),
    };
  }

  /** What outlasts a deletion through this plugin, or its dry run. */
  async remainsAfter(
    ref: AppRef,
    changes: ObjectChange[],
    credentials: BackstageCredentials,
  ): Promise<AppRemains | undefined> {
    const app = this.options.known.lastSeen(ref);
    return app && this.#remains(app, credentials, changes);
  }

  /** The app's `remote` snapshots that its cluster has no content for, before any permission check. */
  async missingOf({ ref }: KnownApp): Promise<RemoteSnapshot[]> {
    const { remoteSnapshots } = this.options;
    return remoteSnapshots.missing(ref, await remoteSnapshots.of(ref));
  }

  async #remains(
    app: KnownApp,
    credentials: BackstageCredentials | undefined,
    changes?: ObjectChange[],
  ): Promise<AppRemains> {
    const named = (kind: string, change: ObjectChange['change']) =>
      changes
        ?.filter(it => it.object.kind === kind && it.change === change)
        .map(it => it.object.name);
    const watched = watchedRemains(
      this.#watcherOf(app.ref),
      app,
      named('PersistentVolumeClaim', 'deleted') ?? [],
    );
    const unknown = new Set(watched.unknown);
    const { isUnknown, ...saved } = toolRemains(
      this.#watcherOf(app.ref),
      app,
      watched.claims,
      this.options.clock.now(),
    );
    if (isUnknown) unknown.add('backups');
    const orUnknown = <T>(key: AppRemains['unknown'][0], list: Promise<T[]>) =>
      list.catch((): T[] => {
        unknown.add(key);
        return [];
      });
    const missing = await orUnknown('remoteSnapshots', this.missingOf(app));
    const [secrets, snapshots, [retained], backups] = await Promise.all([
      named('Secret', 'kept') ??
        (credentials ? orUnknown('secrets', this.#secrets(app)) : []),
      orUnknown(
        'snapshots',
        this.#snapshots(app, watched.snapshots, credentials),
      ),
      orUnknown('snapshotContents', this.#retained(app, missing, credentials)),
      orUnknown('backups', this.backupsOf(app, credentials)),
    ]);
    const snapshotContents = (retained?.contents ?? [])
      .slice(0, MAX_CONTENTS)
      .map(it => it.content.name);
    const remoteSnapshots = (retained?.snapshots ?? [])
      .filter(it => it.recorded)
      .slice(0, MAX_CONTENTS)
      .map(it => it.content.snapshot.name);
    return {
      ...watched,
      secrets,
      snapshots,
      ...(snapshotContents.length > 0 && { snapshotContents }),
      ...(remoteSnapshots.length > 0 && { remoteSnapshots }),
      backups,
      ...saved,
      unknown: [...unknown],
    };
  }

  #watcherOf({ cluster }: AppRef) {
    return this.options.fleet.clusters().get(cluster)?.watcher;
  }

  /** Without credentials, it judges for the app's last owners. */
  async #reader(
    { last }: KnownApp,
    credentials: BackstageCredentials | undefined,
  ): Promise<(app: AppResource) => boolean> {
    return credentials
      ? this.options.authorizer.matcher(
          statefulAppsAppReadPermission,
          credentials,
        )
      : ({ owners }) => wereOwners(last.owners, owners);
  }

  async #retained(
    app: KnownApp,
    missing: RemoteSnapshot[],
    credentials: BackstageCredentials | undefined,
  ): Promise<RetainedRemains[]> {
    const { namespace, name } = app.ref;
    const watcher = this.#watcherOf(app.ref);
    if (
      !watcher ||
      watcher.store.contentsIn(namespace).length + missing.length === 0 ||
      !watcher.knowsSnapshots(namespace)
    )
      return [];
    return retainedRemains(watcher.store, app.ref, {
      known: [app],
      missing,
      records: await this.options.snapshotOwners.recordsIn(
        app.ref,
        [...retainedIn(watcher.store, namespace), ...missing].flatMap(
          contentKeys,
        ),
      ),
      mayRead: await this.#reader(app, credentials),
    }).filter(it => it.ref.name === name);
  }

  async #secrets({ ref, uid, last }: KnownApp): Promise<string[]> {
    if (last.labels[LABEL_MANAGED_BY] !== MANAGED_BY) return [];
    const { cluster, namespace, name } = ref;
    const labels = { [LABEL_MANAGED_BY]: MANAGED_BY, [LABEL_INSTANCE]: name };
    const now = this.options.clock.elapsed();
    for (const [key, { at }] of this.#secretLists)
      if (now - at >= SECRETS_CACHE_MS) this.#secretLists.delete(key);
    const key = `${cluster}/${uid}`;
    const entry = this.#secretLists.get(key) ?? {
      at: now,
      names: this.options.createGateway
        .listObjects(
          { cluster, resource: 'secrets', namespace, labels },
          { signal: AbortSignal.timeout(SECRETS_TIMEOUT_MS) },
        )
        .then(all => all.map(it => readKubeObject(it).metadata.name).sort()),
    };
    this.#secretLists.set(key, entry);
    return entry.names;
  }

  /** A snapshot from before the app belongs to its recorded owners. */
  async #snapshots(
    app: KnownApp,
    all: VolumeSnapshotFacts[],
    credentials: BackstageCredentials | undefined,
  ): Promise<string[]> {
    const { ref, last } = app;
    const { snapshotOwners } = this.options;
    const isOwn = ({ creationTimestamp = '' }: VolumeSnapshotFacts) =>
      Date.parse(creationTimestamp) >= Date.parse(last.createdAt ?? '');
    if (all.every(isOwn)) return all.map(it => it.name).sort();
    const store = this.#watcherOf(ref)?.store;
    const keys = store ? all.map(it => recordKey(store, it)) : [];
    const records = await snapshotOwners.recordsIn(ref, keys);
    const mayRead = await this.#reader(app, credentials);
    const ownersOf = (it: VolumeSnapshotFacts) =>
      (store && records.get(recordKey(store, it))?.owners) ?? [];
    return all
      .filter(it => isOwn(it) || mayRead({ ref, owners: ownersOf(it) }))
      .map(it => it.name)
      .sort();
  }

  /** Follows the rule of `BackupAccess`, with the app's last known owners. */
  async backupsOf(
    { ref, uid, last }: KnownApp,
    credentials: BackstageCredentials | undefined,
  ): Promise<AppRemains['backups']> {
    const { backups, authorizer, auth } = this.options;
    const all = (await backups?.list(ref)) ?? [];
    const app = { ref, setUid: uid, owners: last.owners };
    const mayDownload =
      credentials &&
      auth.isPrincipal(credentials, 'user') &&
      all.some(it => isForeignBackup(it, app))
        ? await authorizer.matcher(
            statefulAppsSnapshotDownloadPermission,
            credentials,
          )
        : () => false;
    return all
      .filter(
        it =>
          !isForeignBackup(it, app) || mayDownload({ ref, owners: it.owners }),
      )
      .map(({ id, createdAt }) => ({ id, createdAt }));
  }
}
