import { LoggerService } from '@backstage/backend-plugin-api';
import {
  AppRef,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import {
  AppInputs,
  groupBy,
  RemoteSnapshot,
} from '@stateful-apps/backstage-plugin-common/internal';
import {
  fateOfRemote,
  findRemote,
  SeenContents,
} from '@stateful-apps/engine/status';
import { Knex } from 'knex';
import { Clock } from '../lib/clock';
import { OutageLog } from '../lib/database/OutageLog';
import { appColumns } from '../lib/database/queries';
import { FleetWatcher } from '../watch/types';
import {
  handleKey,
  readByKeys,
  SNAPSHOT_TABLE,
  SnapshotRow,
} from './snapshotRecords';

const SWEEP_MS = 60_000;
/** Another backend replica can have recorded a content that this one's watch has not seen yet. */
const MIN_AGE_MS = 60_000;

interface Options {
  knex: Knex;
  fleet: Pick<FleetWatcher, 'clusters'>;
  clock: Clock;
  logger: LoggerService;
}

/** A recorded snapshot, and who owned its app when it appeared. */
export type OwnedRemote = RemoteSnapshot & { owners: string[] };

function readRow(row: SnapshotRow): OwnedRemote {
  const stored: RemoteSnapshot = JSON.parse(row.remote!);
  return {
    ...stored,
    content: { ...stored.content, isRetained: Boolean(row.is_retained) },
    owners: JSON.parse(row.owners),
  };
}

/**
 * Stores what imports the snapshots that survive their cluster, because their
 * VolumeSnapshotContents do not. It completes the handles' rows of `SnapshotOwners`.
 */
export class RemoteSnapshots {
  /** Spares a query for each app that never had such a snapshot. */
  readonly #apps = new Set<string>();

  private constructor(private readonly options: Options) {}

  static async load(options: Options): Promise<RemoteSnapshots> {
    const remote = new RemoteSnapshots(options);
    const refs = await remote.#rows().distinct('cluster', 'namespace', 'name');
    for (const ref of refs) remote.add(ref);
    return remote;
  }

  /** Notes that an app has a recorded snapshot. */
  add(ref: AppRef): void {
    this.#apps.add(stringifyAppRef(ref));
  }

  /** Whether an app of this name may have a recorded snapshot. */
  has(ref: AppRef): boolean {
    return this.#apps.has(stringifyAppRef(ref));
  }

  /** The recorded snapshots of every app of this name. */
  async of(ref: AppRef): Promise<OwnedRemote[]> {
    if (!this.has(ref)) return [];
    return (await this.#rows().where(appColumns(ref))).map(readRow);
  }

  /** Those of an app's recorded snapshots that its cluster has no content for, and that may still exist. */
  missing<T extends RemoteSnapshot>(ref: AppRef, all: readonly T[]): T[] {
    if (all.length === 0) return [];
    const seen = this.#seen(ref);
    return all.filter(it => fateOfRemote(it, seen) === 'missing');
  }

  /** The snapshots to record for an app. */
  find(inputs: AppInputs): RemoteSnapshot[] {
    return findRemote(inputs, this.#seen(inputs.ref));
  }

  /** A snapshot whose handle has no row is skipped, because its owners are unknown. */
  async save(ref: AppRef, snapshots: RemoteSnapshot[]): Promise<void> {
    if (snapshots.length === 0) return;
    const rows = () =>
      this.options.knex<SnapshotRow>(SNAPSHOT_TABLE).where(appColumns(ref));
    const keys = snapshots.map(it => handleKey(it.content));
    const stored = new Map(
      (await readByKeys(rows(), keys)).map(it => [it.uid, it.remote]),
    );
    for (const snapshot of snapshots) {
      const uid = handleKey(snapshot.content);
      const remote = JSON.stringify(snapshot);
      if (!stored.has(uid)) continue;
      this.add(ref);
      if (stored.get(uid) === remote) continue;
      await rows()
        .where({ uid })
        .update({ remote, is_retained: snapshot.content.isRetained });
    }
  }

  /** Forgets deleted snapshots regularly, also those of deleted apps. Returns a function that stops it. */
  start(): () => void {
    const { clock, logger } = this.options;
    const outage = new OutageLog('Records of remote snapshots', logger);
    let isStopped = false;
    let cancel: () => void;
    const schedule = () => {
      cancel = clock.after(SWEEP_MS, async () => {
        await this.#sweep().then(
          () => outage.succeeded(),
          error => outage.failed(error),
        );
        if (!isStopped) schedule();
      });
    };
    schedule();
    return () => {
      isStopped = true;
      cancel();
    };
  }

  #rows() {
    return this.options
      .knex<SnapshotRow>(SNAPSHOT_TABLE)
      .whereNotNull('remote');
  }

  #seen({ cluster, namespace }: AppRef): SeenContents {
    const watcher = this.options.fleet.clusters().get(cluster)?.watcher;
    if (!watcher)
      return { contents: [], storageClassUids: [], isCurrent: false };
    const { store } = watcher;
    return {
      contents: store.contentsIn(namespace),
      storageClassUids: Array.from(store.all('storageclasses'), it => it.uid),
      isCurrent:
        watcher.knowsContents(namespace) &&
        watcher
          .freshness({ namespace })
          .some(it => it.resource === 'storageclasses' && it.state === 'live'),
    };
  }

  async #sweep(): Promise<void> {
    if (this.#apps.size === 0) return;
    const before = new Date(this.options.clock.now() - MIN_AGE_MS);
    const rows = await this.#rows()
      .where({ is_retained: false })
      .where('recorded_at', '<', before.toISOString());
    for (const own of groupBy(rows, stringifyAppRef)) {
      const seen = this.#seen(own[0]);
      for (const row of own) {
        const snapshot = readRow(row);
        const stored = () =>
          this.#rows().where({ ...appColumns(row), uid: row.uid });
        const content = seen.contents.find(
          it => it.uid === snapshot.content.uid,
        );
        // An administrator can retain a content after its app is deleted.
        if (content?.isRetained) await stored().update({ is_retained: true });
        else if (fateOfRemote(snapshot, seen) === 'deleted')
          await stored().where({ is_retained: false }).delete();
      }
    }
  }
}
