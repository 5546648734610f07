import { LoggerService } from '@backstage/backend-plugin-api';
import {
  AppRef,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import {
  AppInputs,
  parseAsideClaim,
  SnapshotContentFacts,
} from '@stateful-apps/backstage-plugin-common/internal';
import { isForeignBackup } from '@stateful-apps/engine/backups';
import { isOfEarlierApp } from '@stateful-apps/engine/status';
import { Knex } from 'knex';
import { Clock, isoTime } from '../lib/clock';
import { OutageLog } from '../lib/database/OutageLog';
import { appColumns } from '../lib/database/queries';
import { retainedBefore } from '../status/predecessor';
import { InheritanceLookup } from '../status/sources';
import { ClusterStore } from '../watch/types';
import { AppOwners, OwnedApp } from './owners';
import {
  HANDLE_PREFIX,
  handleKey,
  recordKey,
  recordOfContent,
  wereOwners,
} from '../status/snapshotRecords';

const TABLE = 'snapshot_owners';

/** A change in the catalog, or another backend replica's record, shows up within this time. */
const REFRESH_MS = 60_000;

/** Another backend replica can have seen an object that this one's watch has not. */
const KEPT_MS = 24 * 3_600_000;

interface Row extends AppRef {
  /** An object's UID, or a `handleKey`. */
  uid: string;
  owners: string;
  recorded_at: string;
}

/** The app that a snapshot or a replaced PVC was seen to belong to, and its owners then. */
export interface OwnerRecord {
  name: string;
  owners: string[];
}

interface Tracked {
  /** The StatefulSet and the objects that were last synchronized. */
  seen?: string;
  owners?: ReadonlyMap<string, string[]>;
  cancel?: () => void;
}

/**
 * Records who owned an app when its snapshots appeared, so that the same owners
 * can use them after the app is recreated. Annotations would not do: anyone who
 * can write to the namespace could forge them. The handles of retained contents
 * are recorded too, and permanently, because they outlive every object.
 */
export class SnapshotOwners implements InheritanceLookup {
  readonly #apps = new Map<string, Tracked>();
  readonly #outage: OutageLog;

  constructor(
    private readonly options: {
      knex: Knex;
      owners: Pick<AppOwners, 'load' | 'of'>;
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
    const earlier = retainedBefore(inputs, store);
    if (!snapshots || objects.length + earlier.length === 0) return inputs;
    const app = { view: { ref, entityRefs }, statefulSet };
    const tracked = this.#apps.get(stringifyAppRef(ref)) ?? {};
    this.#apps.set(stringifyAppRef(ref), tracked);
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
      originals.filter(it => uids.has(it.snapshot.uid ?? '')).length,
      earlier.length,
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
      this.#sync(app, own, originals, isGone)
        .then(
          recorded => {
            this.#outage.succeeded();
            // Handles accumulate, and only an app that inherits reads them.
            tracked.owners = new Map(
              [...recorded].filter(([key]) => inherits || uids.has(key)),
            );
          },
          error => this.#outage.failed(error),
        )
        .then(() => {
          if (inherits) onChange();
          const isSettled =
            !inherits && own.every(uid => tracked.owners?.get(uid)?.length);
          if (!isSettled) this.#refreshLater(ref, onChange);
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

  /** The records of a cluster or of one namespace, by their `recordKey`. */
  async recordsIn(
    cluster: string,
    namespace?: string,
  ): Promise<Map<string, OwnerRecord>> {
    const rows = await this.options
      .knex<Row>(TABLE)
      .where({ cluster, ...(namespace && { namespace }) });
    return new Map(
      rows.map(({ uid, name, owners }) => [
        uid,
        { name, owners: JSON.parse(owners) },
      ]),
    );
  }

  #refreshLater(ref: AppRef, onChange: () => void): void {
    const tracked = this.#apps.get(stringifyAppRef(ref));
    if (!tracked) return;
    tracked.cancel?.();
    tracked.cancel = this.options.clock.after(REFRESH_MS, () => {
      tracked.seen = undefined;
      onChange();
    });
  }

  /** A record never changes, except that one without owners gets them once the catalog has them. */
  async #sync(
    app: OwnedApp,
    own: string[],
    originals: SnapshotContentFacts[],
    isGone: (uid: string) => boolean,
  ): Promise<Map<string, string[]>> {
    const { knex, clock } = this.options;
    const key = appColumns(app.view.ref);
    const rows = () => knex<Row>(TABLE).where(key);
    await this.options.owners.load([app]);
    const present = JSON.stringify(this.options.owners.of(app));
    const known = new Map((await rows()).map(it => [it.uid, it]));
    const record = async (uid: string, owners: string) => {
      const row = known.get(uid);
      if (!row)
        await knex<Row>(TABLE)
          .insert({ ...key, uid, owners, recorded_at: isoTime(clock) })
          .onConflict(['cluster', 'namespace', 'name', 'uid'])
          .ignore();
      else if (row.owners === '[]' && owners !== '[]')
        await rows().where({ uid, owners: '[]' }).update({ owners });
    };
    for (const uid of own) await record(uid, present);
    // The snapshot controller wrote the snapshot's UID into the content that it created for it.
    const recorded = new Map(
      (originals.length > 0 ? await rows() : []).map(it => [it.uid, it.owners]),
    );
    for (const content of originals) {
      const owners = recorded.get(content.snapshot.uid ?? '');
      if (owners) await record(handleKey(content), owners);
    }
    for (const { uid, recorded_at: at } of known.values()) {
      if (isGone(uid) && clock.now() - Date.parse(at) > KEPT_MS)
        await rows().where({ uid }).delete();
    }
    return new Map((await rows()).map(it => [it.uid, JSON.parse(it.owners)]));
  }
}
