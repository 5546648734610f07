import { LoggerService } from '@backstage/backend-plugin-api';
import { groupBy } from '@stateful-apps/backstage-plugin-common/internal';
import { handleOf } from '@stateful-apps/engine/status';
import { Knex } from 'knex';
import { Clock, sleep } from '../lib/clock';
import { OutageLog } from '../lib/database/OutageLog';
import { chunkRows } from '../lib/database/queries';
import { ClusterWatcher, FleetWatcher } from '../watch/types';
import {
  HANDLE_PREFIX,
  handleKey,
  SNAPSHOT_TABLE,
  SnapshotRow,
} from './snapshotRecords';

const SWEEP_MS = 60_000;

/**
 * Deletes the records about snapshots and PVCs that are known to be gone. A
 * cluster that is unreadable or no longer listed keeps all of its records.
 */
export class SnapshotRecordPruner {
  constructor(
    private readonly options: {
      knex: Knex;
      fleet: Pick<FleetWatcher, 'clusters'>;
      clock: Clock;
      logger: LoggerService;
    },
  ) {}

  /** Forgets the handles of destroyed snapshots until `signal` aborts. */
  async poll(signal: AbortSignal): Promise<void> {
    const { clock, logger } = this.options;
    const outage = new OutageLog('Records of deleted snapshots', logger);
    for (;;) {
      await sleep(clock, SWEEP_MS, signal);
      if (signal.aborted) return;
      for (const watcher of this.#watchers())
        await this.#forgetHandles(watcher).then(
          () => outage.succeeded(),
          error => outage.failed(error),
        );
    }
  }

  /** Deletes the records of UIDs whose objects are gone. An app that runs does that for its own. */
  async prune(before: string): Promise<void> {
    for (const watcher of this.#watchers()) {
      const { cluster, store } = watcher;
      const rows = await this.options
        .knex<SnapshotRow>(SNAPSHOT_TABLE)
        .where({ cluster })
        .whereNot('uid', 'like', `${HANDLE_PREFIX}%`)
        .where('recorded_at', '<', before)
        .select('namespace', 'uid');
      const gone = groupBy(rows, it => it.namespace).flatMap(own => {
        const [{ namespace }] = own;
        if (!knowsClaims(watcher, namespace)) return [];
        if (!watcher.knowsContents(namespace)) return [];
        // A content without a record of its handle still needs that of its snapshot.
        const named = new Set(
          store.contentsIn(namespace).map(it => it.snapshot.uid),
        );
        return own
          .map(it => it.uid)
          .filter(
            uid =>
              !named.has(uid) &&
              !store.get('volumesnapshots', uid) &&
              !store.get('persistentvolumeclaims', uid),
          );
      });
      await this.#delete(cluster, gone);
    }
  }

  /** A content that is deleted under `Retain` leaves its snapshot in the storage, where an import can find it. */
  async #forgetHandles(watcher: ClusterWatcher): Promise<void> {
    const gone = watcher
      .takeDestroyedContents()
      .filter(content =>
        watcher.store
          .contentsIn(content.snapshot.namespace)
          .every(it => handleOf(it) !== handleOf(content)),
      );
    await this.#delete(watcher.cluster, gone.map(handleKey));
  }

  async #delete(cluster: string, keys: string[]): Promise<void> {
    for (const some of chunkRows(keys))
      await this.options
        .knex(SNAPSHOT_TABLE)
        .where({ cluster })
        .whereIn('uid', some)
        .delete();
  }

  #watchers(): ClusterWatcher[] {
    return [...this.options.fleet.clusters().values()].flatMap(
      it => it.watcher ?? [],
    );
  }
}

/** Whether the store has all PVCs of the namespace. */
function knowsClaims(watcher: ClusterWatcher, namespace: string): boolean {
  const watched = watcher.namespaces();
  return (
    (watched.length === 0 || watched.includes(namespace)) &&
    watcher
      .freshness({ namespace })
      .some(
        it => it.resource === 'persistentvolumeclaims' && it.state === 'live',
      )
  );
}
