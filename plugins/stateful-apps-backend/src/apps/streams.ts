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
import { AppRecord, AppStore } from '../status/AppStore';
import { ClusterDirectory } from '../status/sources';
import { visibleClusters } from './query';
import { AppFilter, ClusterFilter } from './requests';

/** An idle stream sends a heartbeat this often. */
const HEARTBEAT_MS = 10_000;

/**
 * Streams the views of one app. Each iteration reads the store instead of a
 * queue, so a slow client costs no memory and gets the newest view.
 */
export async function* streamApp(options: {
  store: AppStore;
  clock: Clock;
  ref: AppRef;
  after?: number;
  signal: AbortSignal;
  /** The timestamp of the app's data in the store. */
  asOf: () => string;
  /** Which of these entities the reader may not see. */
  hidden: (entityRefs: string[]) => Promise<ReadonlySet<string>>;
}): AsyncGenerator<AppStreamMessage> {
  const { store, clock, ref, signal, asOf } = options;
  const key = stringifyAppRef(ref);
  const wakeup = new Wakeup(clock, signal);
  let sent = options.after;
  let goneReason = 'No StatefulSet of this name was found.';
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
      // A lower revision counts too: a client that comes from another backend
      // replica may have a higher one.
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
 * Streams the fleet's rows. As in `streamApp`, nothing is queued: each
 * iteration reads the store's changes since the previous one.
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
  let sentClusters: string | undefined;
  const unsubscribers = [
    store.subscribe(() => wakeup.notify()),
    clusters.subscribe(() => {
      sentClusters = undefined;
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
        const isReadable = (record: AppRecord) => !readable || readable(record);
        const rows = changes.changed.filter(isReadable).map(it => it.summary);
        const removed = changes.removed
          .filter(isReadable)
          .map(it => it.view.ref);
        const { statuses, problems } = visibleClusters(clusters, mayKnow);
        // A cluster becomes visible when one of its apps becomes readable.
        const names = statuses.map(({ name }) => name).join();
        const newStatuses = names === sentClusters ? undefined : statuses;
        sentClusters = names;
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
        if (changed.length || removed.length || newStatuses) {
          yield {
            type: 'changes',
            revision,
            asOf,
            sentAt,
            changed,
            removed,
            ...(newStatuses && { clusters: newStatuses }),
            ...(newStatuses && problems.length && { problems }),
          };
        } else if (quiet) {
          yield { type: 'heartbeat', revision, asOf, sentAt };
        }
      }
      quiet = !(await wakeup.sleep(HEARTBEAT_MS));
      if (!quiet) await wakeup.pause(FLEET_BATCH_MS);
    }
  } finally {
    for (const end of unsubscribers) end();
  }
}

/** Lines are gathered for this long before they are sent. */
const LOG_BATCH_MS = 100;

/**
 * Streams an app's logs. As in `streamApp`, nothing is queued: each client has
 * a position in a shared buffer, and a slow client gets the number of lines
 * that it missed.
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
  let sentSourcesVersion = 0;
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
        log.sourcesVersion === sentSourcesVersion ? undefined : log.sources();
      sentSourcesVersion = log.sourcesVersion;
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
