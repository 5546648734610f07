import { LoggerService } from '@backstage/backend-plugin-api';
import {
  AppRef,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import {
  AppInputs,
  groupBy,
  parseAsideClaim,
  RemoteSnapshot,
  SnapshotContentFacts,
} from '@stateful-apps/backstage-plugin-common/internal';
import { isForeignBackup } from '@stateful-apps/engine/backups';
import { isOfEarlierApp } from '@stateful-apps/engine/status';
import { Knex } from 'knex';
import { Clock, isoTime } from '../lib/clock';
import { OutageLog } from '../lib/database/OutageLog';
import { appColumns } from '../lib/database/queries';
import { retainedBefore } from '../status/predecessor';
import { RemoteSnapshots } from '../status/RemoteSnapshots';
import { InheritanceLookup } from '../status/sources';
import { ClusterStore } from '../watch/types';
import { AppOwners, OwnedApp } from './owners';
import {
  HANDLE_PREFIX,
  handleKey,
  readByKeys,
  recordKey,
  recordOfContent,
  SNAPSHOT_TABLE as TABLE,
  SnapshotRow as Row,
  wereOwners,
} from '../status/snapshotRecords';

const KEY = ['cluster', 'namespace', 'name', 'uid'];

/** A change in the catalog, or another backend replica's record, shows up within this time. */
const REFRESH_MS = 60_000;

/** Another backend replica can have seen an object that this one's watch has not. */
const KEPT_MS = 24 * 3_600_000;

/** The app that a snapshot or a replaced PVC was seen to belong to, and its owners then. */
export interface OwnerRecord {
  name: string;
  owners: string[];
}

interface Tracked {
  /** The StatefulSet and the objects that were last synchronized. */
  seen?: string;
  owners?: ReadonlyMap<string, string[]>;
  /** The recorded snapshots that are older than the StatefulSet. */
  remote?: RemoteSnapshot[];
  cancel?: () => void;
}

/**
 * Records who owned an app when its snapshots appeared, so that the same owners
 * can use them after the app is recreated. Annotations would not do: anyone who
 * can write to the namespace could forge them. The handles of retained contents
 * and of `remote` snapshots are recorded too, because they outlive every object.
 * They stay until the snapshot is known to be deleted from the storage.
 */
export class SnapshotOwners implements InheritanceLookup {
  readonly #apps = new Map<string, Tracked>();
  readonly #outage: OutageLog;

  constructor(
    private readonly options: {
      knex: Knex;
      owners: Pick<AppOwners, 'load' | 'of'>;
      remoteSnapshots?: RemoteSnapshots;
      clock: Clock;
      logger: LoggerService;
    },
  ) {
    this.#outage = new OutageLog('Owners of snapshots', options.logger);
  }

  complete(
    inputs: AppInputs,
    store: ClusterStore,
    onChange: () => void,
  ): AppInputs {
    const { ref, entityRefs, statefulSet, snapshots, claims } = inputs;
    const objects = [
      ...(snapshots?.items ?? []),
      ...claims.filter(it => parseAsideClaim(it.name)),
    ];
    const { remoteSnapshots } = this.options;
    const tracked = this.#apps.get(stringifyAppRef(ref)) ?? {};
    const earlier = retainedBefore(
      inputs,
      store,
      remoteSnapshots?.missing(ref, tracked.remote ?? []) ?? [],
    );
    const hasRecords =
      objects.length + earlier.length > 0 || remoteSnapshots?.has(ref);
    if (!snapshots || !hasRecords) return inputs;
    this.#apps.set(stringifyAppRef(ref), tracked);
    const app = { view: { ref, entityRefs }, statefulSet };
    const owners = this.options.owners.of(app);
    const keys = objects.map(it => recordKey(store, it));
    const uids = new Set(keys);
    const originals = store
      .contentsIn(ref.namespace)
      .filter(it => it.handle && !it.isPreProvisioned);
    const seen = JSON.stringify([
      statefulSet.uid,
      owners,
      keys,
      originals
        .filter(it => uids.has(it.snapshot.uid ?? ''))
        .map(it => it.isRetained),
      earlier.length,
      // These decide whether a snapshot survives its cluster.
      snapshots.items.map(it => it.isReady),
      snapshots.classes?.map(it => [it.uid, it.copyLocation]),
      inputs.storageClasses.map(it => it.uid),
    ]);
    if (tracked.seen !== seen) {
      tracked.seen = seen;
      const own = objects
        .filter(it => !isOfEarlierApp(statefulSet, it))
        .map(it => it.uid);
      const isCurrent =
        !snapshots.unreadable &&
        inputs.freshness.some(
          it => it.resource === 'persistentvolumeclaims' && it.state === 'live',
        );
      const isGone = (uid: string) =>
        isCurrent &&
        !uid.startsWith(HANDLE_PREFIX) &&
        !store.get('volumesnapshots', uid) &&
        !store.get('persistentvolumeclaims', uid);
      const inherits = own.length < objects.length + earlier.length;
      const knownBefore = tracked.remote?.length ?? 0;
      this.#record(inputs, { own, keys, originals, inherits }, isGone)
        .then(
          ({ recorded, remote }) => {
            this.#outage.succeeded();
            tracked.owners = recorded;
            tracked.remote = remote.filter(it =>
              isOfEarlierApp(statefulSet, it.content),
            );
            return true;
          },
          error => this.#outage.failed(error),
        )
        .then(isStored => {
          if (inherits || (tracked.remote?.length ?? 0) > knownBefore)
            onChange();
          if (!isStored || inherits) this.#refreshLater(app, onChange);
          else if (own.some(uid => !tracked.owners?.get(uid)?.length))
            this.#refreshLater(app, onChange, { needsOwner: true });
        });
    }
    const inherited = objects
      .map(it => it.uid)
      .filter(
        (_, at) =>
          !isForeignBackup(
            {
              app: ref,
              setUid: '',
              owners: tracked.owners?.get(keys[at]) ?? [],
            },
            { ref, owners },
          ),
      );
    // Every reader of the app sees these handles, so each must have been able to read its predecessor.
    const retained = earlier.filter(
      ({ content }) =>
        tracked.owners &&
        wereOwners(owners, recordOfContent(tracked.owners, content)),
    );
    return {
      ...inputs,
      snapshots: {
        ...snapshots,
        inherited,
        ...(retained.length > 0 && { retained }),
      },
    };
  }

  forget(ref: AppRef): void {
    this.#apps.get(stringifyAppRef(ref))?.cancel?.();
    this.#apps.delete(stringifyAppRef(ref));
  }

  /** The records with these keys, which `recordKey` and `contentKeys` give. */
  async recordsIn(
    { cluster, namespace }: { cluster: string; namespace?: string },
    keys: readonly string[],
  ): Promise<Map<string, OwnerRecord>> {
    const rows = await readByKeys(
      this.options
        .knex<Row>(TABLE)
        .select('uid', 'namespace', 'name', 'owners')
        .where({ cluster }),
      keys,
    );
    // In the query, the namespace would make SQLite prefer the primary key, and read all its rows.
    return new Map(
      rows
        .filter(it => it.namespace === (namespace ?? it.namespace))
        .map(({ uid, name, owners }) => [
          uid,
          { name, owners: JSON.parse(owners) },
        ]),
    );
  }

  /** With `needsOwner`, there is nothing to record until the app has an owner, so it is not assessed again before. */
  #refreshLater(
    app: OwnedApp,
    onChange: () => void,
    { needsOwner = false } = {},
  ): void {
    const { owners, clock } = this.options;
    const tracked = this.#apps.get(stringifyAppRef(app.view.ref));
    if (!tracked) return;
    tracked.cancel?.();
    const cancel = clock.after(REFRESH_MS, async () => {
      const isUnowned =
        needsOwner &&
        (await owners.load([app]).then(
          () => owners.of(app).length === 0,
          () => false,
        ));
      if (tracked.cancel !== cancel) return;
      if (isUnowned) {
        this.#refreshLater(app, onChange, { needsOwner });
        return;
      }
      tracked.seen = undefined;
      onChange();
    });
    tracked.cancel = cancel;
  }

  /** Records the app's objects, and returns the records that it needs. */
  async #record(
    inputs: AppInputs,
    objects: {
      own: string[];
      keys: string[];
      originals: SnapshotContentFacts[];
      inherits: boolean;
    },
    isGone: (uid: string) => boolean,
  ): Promise<{ recorded: Map<string, string[]>; remote: RemoteSnapshot[] }> {
    const { ref, entityRefs, statefulSet } = inputs;
    const { remoteSnapshots } = this.options;
    const found = remoteSnapshots?.find(inputs) ?? [];
    const lasting = [
      ...objects.originals.filter(it => it.isRetained),
      ...found.map(it => it.content),
    ];
    const imports = objects.keys.filter(it => it.startsWith(HANDLE_PREFIX));
    await this.#adopt(ref, imports);
    const app = { view: { ref, entityRefs }, statefulSet };
    await this.#sync(app, objects.own, lasting, isGone);
    // Handles accumulate, and only an app that inherits reads them.
    const query = this.options
      .knex<Row>(TABLE)
      .select('uid', 'owners')
      .where(appColumns(ref));
    const rows = await (objects.inherits
      ? query
      : readByKeys(query, objects.keys));
    const recorded = new Map<string, string[]>(
      rows.map(it => [it.uid, JSON.parse(it.owners)]),
    );
    await remoteSnapshots?.save(ref, found);
    return { recorded, remote: (await remoteSnapshots?.of(ref)) ?? [] };
  }

  /**
   * Copies the records of imported handles from other clusters, so an app that
   * has moved finds them. The first record of a handle counts, because the
   * administrator of any cluster can forge a later one.
   */
  async #adopt(ref: AppRef, handles: string[]): Promise<void> {
    if (handles.length === 0) return;
    const { knex, remoteSnapshots } = this.options;
    const { cluster, namespace, name } = ref;
    const rows = await knex<Row>(TABLE)
      .where({ namespace, name })
      .whereIn('uid', handles)
      .orderBy('recorded_at');
    for (const same of groupBy(rows, it => it.uid)) {
      const [first] = same;
      if (first.remote) remoteSnapshots?.add(ref);
      if (same.some(it => it.cluster === cluster)) continue;
      await knex<Row>(TABLE)
        // The printed import retains its content.
        .insert({ ...first, cluster, is_retained: true })
        .onConflict(KEY)
        .ignore();
    }
  }

  /** A record never changes, except that one without owners gets them once the catalog has them. */
  async #sync(
    app: OwnedApp,
    own: string[],
    originals: SnapshotContentFacts[],
    isGone: (uid: string) => boolean,
  ): Promise<void> {
    const { knex, clock } = this.options;
    const key = appColumns(app.view.ref);
    const rows = () => knex<Row>(TABLE).where(key);
    await this.options.owners.load([app]);
    const present = JSON.stringify(this.options.owners.of(app));
    const read = () => rows().select('uid', 'owners', 'recorded_at');
    const readUids = () => read().whereNot('uid', 'like', `${HANDLE_PREFIX}%`);
    const known = new Map((await readUids()).map(it => [it.uid, it]));
    const record = async (uid: string, owners: string) => {
      const row = known.get(uid);
      if (!row)
        await knex<Row>(TABLE)
          .insert({ ...key, uid, owners, recorded_at: isoTime(clock) })
          .onConflict(KEY)
          .ignore();
      else if (row.owners === '[]' && owners !== '[]')
        await rows().where({ uid, owners: '[]' }).update({ owners });
    };
    for (const uid of own) await record(uid, present);
    // The snapshot controller wrote the snapshot's UID into the content that it created for it.
    const recorded = new Map(
      (originals.length > 0 ? await readUids() : []).map(it => [
        it.uid,
        it.owners,
      ]),
    );
    const handles = new Map(
      originals.flatMap(content => {
        const owners = recorded.get(content.snapshot.uid ?? '');
        return owners ? [[handleKey(content), owners] as const] : [];
      }),
    );
    for (const row of await readByKeys(read(), [...handles.keys()]))
      known.set(row.uid, row);
    for (const [uid, owners] of handles) await record(uid, owners);
    for (const { uid, recorded_at: at } of known.values()) {
      if (isGone(uid) && clock.now() - Date.parse(at) > KEPT_MS)
        await rows().where({ uid }).delete();
    }
  }
}
