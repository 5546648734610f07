import { FleetStreamMessage } from '@stateful-apps/backstage-plugin-common';
import { Clock } from '../clock/Clock';
import { isoTime } from '../clock/isoTime';
import { AppRecord } from '../state/AppRecord';
import { AppStore } from '../state/AppStore';
import { ClusterDirectory } from '../state/sources';
import { AppFilter, ClusterFilter } from './StatefulAppsService';
import { HEARTBEAT_MS } from '../service/streamApp';
import { visibleClusters } from '../service/visibleClusters';
import { Wakeup } from '../lib/async';

/** Rows are gathered for this long before they are sent. */
const FLEET_BATCH_MS = 250;

/**
 * The rows of the fleet. As in `streamApp` nothing is queued: each turn asks
 * the store what changed since the last.
 */
export async function* streamFleet(options: {
  store: AppStore;
  clusters: ClusterDirectory;
  clock: Clock;
  after?: number;
  signal: AbortSignal;
  readable?: AppFilter;
  mayKnow?: ClusterFilter;
  /** Which of these entities the reader may not see. */
  hidden: (entityRefs: string[]) => Promise<ReadonlySet<string>>;
}): AsyncGenerator<FleetStreamMessage> {
  const { store, clusters, clock, after, signal, readable, mayKnow } = options;
  const wakeup = new Wakeup(clock, signal);
  let sent = after === undefined ? store.revision : store.resumeAt(after);
  let told: string | undefined;
  const endings = [
    store.subscribe(() => wakeup.notify()),
    clusters.subscribe(() => {
      told = undefined;
      wakeup.notify();
    }),
  ];
  try {
    let quiet = true;
    while (!signal.aborted) {
      const { revision } = store;
      const asOf = clusters.asOf();
      const sentAt = isoTime(clock);
      const changes = store.changesSince(sent);
      sent = revision;
      if (!changes) {
        const reason = 'The changes since that revision are no longer known.';
        yield { type: 'resync', revision, reason };
      } else {
        const mine = (record: AppRecord) => !readable || readable(record);
        const rows = changes.changed.filter(mine).map(it => it.summary);
        const removed = changes.removed.filter(mine).map(it => it.view.ref);
        const { statuses, problems } = visibleClusters(clusters, mayKnow);
        // With an app that can be read its cluster comes into sight.
        const names = statuses.map(({ name }) => name).join();
        const news = names === told ? undefined : statuses;
        told = names;
        const hidden = await options.hidden(
          rows.flatMap(row => row.entityRefs ?? []),
        );
        const changed = rows.map(row =>
          row.entityRefs?.some(it => hidden.has(it))
            ? {
                ...row,
                entityRefs: row.entityRefs.filter(it => !hidden.has(it)),
              }
            : row,
        );
        if (changed.length || removed.length || news) {
          yield {
            type: 'changes',
            revision,
            asOf,
            sentAt,
            changed,
            removed,
            ...(news && { clusters: news }),
            ...(news && problems.length && { problems }),
          };
        } else if (quiet) {
          yield { type: 'heartbeat', revision, asOf, sentAt };
        }
      }
      quiet = !(await wakeup.sleep(HEARTBEAT_MS));
      if (!quiet) await wakeup.pause(FLEET_BATCH_MS);
    }
  } finally {
    for (const end of endings) end();
  }
}
