import {
  AppRef,
  AppStreamMessage,
  FleetStreamMessage,
  LogStreamMessage,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { Wakeup } from '../lib/async';
import { Clock, isoTime } from '../lib/clock';
import { AppLog } from '../logs/AppLog';
import { AppRecord, AppStore } from '../state/AppStore';
import { ClusterDirectory } from '../state/sources';
import { visibleClusters } from './query';
import { AppFilter, ClusterFilter } from './StatefulAppsService';

/** A stream that has nothing to tell says so this often. */
const HEARTBEAT_MS = 10_000;

/**
 * The views of one app. Nothing is queued: each turn reads the store, so that
 * a slow reader costs no memory and gets the newest view.
 */
export async function* streamApp(options: {
  store: AppStore;
  clock: Clock;
  ref: AppRef;
  after?: number;
  signal: AbortSignal;
  /** The instant of the data that the store holds of this app. */
  asOf: () => string;
  /** Which of these entities the reader may not see. */
  hidden: (entityRefs: string[]) => Promise<ReadonlySet<string>>;
}): AsyncGenerator<AppStreamMessage> {
  const { store, clock, ref, signal, asOf } = options;
  const key = stringifyAppRef(ref);
  const wakeup = new Wakeup(clock, signal);
  let sent = options.after;
  let goneReason = 'The StatefulSet no longer exists.';
  const unsubscribe = store.subscribe(change => {
    if (stringifyAppRef(change.ref) !== key) return;
    if (change.type === 'removed') goneReason = change.reason;
    wakeup.notify();
  });
  try {
    let quiet = true;
    while (!signal.aborted) {
      const record = store.get(ref);
      if (!record) {
        yield { type: 'gone', revision: store.revision, reason: goneReason };
        return;
      }
      const { revision } = record.view;
      // Any other revision counts, also a lower one: a reader that comes from
      // another replica may have counted further.
      if (revision !== sent) {
        sent = revision;
        const view = { ...record.view, asOf: asOf() };
        const hidden = await options.hidden(view.entityRefs);
        const entityRefs = view.entityRefs.filter(it => !hidden.has(it));
        yield {
          type: 'view',
          revision,
          view: { ...view, entityRefs, sentAt: isoTime(clock) },
        };
      } else if (quiet) {
        const sentAt = isoTime(clock);
        yield { type: 'heartbeat', revision, asOf: asOf(), sentAt };
      }
      quiet = !(await wakeup.sleep(HEARTBEAT_MS));
    }
  } finally {
    unsubscribe();
  }
}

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
        const reason =
          'The changes since that revision are no longer available.';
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

/** Lines are gathered for this long before they are sent. */
const LOG_BATCH_MS = 100;

/**
 * What an app's containers write. As in `streamApp` nothing is queued: a reader
 * is a position in what is kept for all, and whoever is too slow is told how
 * many lines were left out.
 */
export async function* streamLogs(options: {
  log: AppLog;
  clock: Clock;
  after?: number;
  signal: AbortSignal;
}): AsyncGenerator<LogStreamMessage> {
  const { log, clock, signal, after } = options;
  const wakeup = new Wakeup(clock, signal);
  const unsubscribe = log.subscribe(() => wakeup.notify());
  let position = after ?? log.start;
  let toldSources = 0;
  let quiet = true;
  try {
    if (!log.hasSeen(position)) {
      const reason =
        'The log lines since that revision are no longer available.';
      yield { type: 'resync', revision: log.end, reason };
      position = log.end;
    }
    while (!signal.aborted) {
      if (log.isGone) {
        const reason = 'The StatefulSet no longer exists.';
        yield { type: 'gone', revision: position, reason };
        return;
      }
      const { entries, leftOut, next } = log.read(position);
      const sources =
        log.sourcesVersion === toldSources ? undefined : log.sources();
      toldSources = log.sourcesVersion;
      position = next;
      if (entries.length > 0 || sources) {
        yield {
          type: 'entries',
          revision: position,
          entries,
          ...(leftOut > 0 && { leftOut }),
          ...(sources && { sources }),
        };
      } else if (quiet) {
        yield { type: 'heartbeat', revision: position };
      }
      if (position < log.end) continue;
      quiet = !(await wakeup.sleep(HEARTBEAT_MS));
      if (!quiet) await wakeup.pause(LOG_BATCH_MS);
    }
  } finally {
    unsubscribe();
  }
}
