import {
  AppListView,
  AppSummary,
  FleetStreamMessage,
} from '@stateful-apps/backstage-plugin-common';
import {
  appSortValue,
  compareApps,
} from '@stateful-apps/backstage-plugin-common/internal';
import { AppListQuery, StatefulAppsApi } from '../../api';
import { streamLimitMessage } from '../../api/errors';
import { listKnownApps } from '../../hooks/listKnownApps';
import { Clock, systemClock } from '../../live/browser';
import { LiveSource, LiveStep, sendTimeOf } from '../../live/LiveSource';
import {
  applyFleetChanges,
  FleetData,
  matchesFleetQuery,
  preserveOrder,
} from './fleetData';
import { StreamedRows } from './StreamedRows';

/** How many rows are shown at first, and added by "Show more". */
const STEP = 50;
/** The backend's maximum page size. */
const PAGE = 200;

/**
 * The live source of the rows that match a query. Rows keep their position
 * until they are sorted again.
 */
export class FleetList implements LiveSource<FleetData, FleetStreamMessage> {
  readonly #api: StatefulAppsApi;
  readonly #query: AppListQuery;
  /** Recent changes from the open stream. */
  readonly #streamed: StreamedRows;
  #wanted = STEP;
  /** The last loaded rows, in display order. */
  #placed: readonly AppSummary[] = [];

  constructor(
    api: StatefulAppsApi,
    query: AppListQuery,
    clock: Clock = systemClock,
  ) {
    this.#api = api;
    this.#query = query;
    this.#streamed = new StreamedRows(clock);
  }

  async load(signal: AbortSignal) {
    const fresh = this.#withStreamed(await this.#listWanted(signal));
    const items = preserveOrder(fresh.items, this.#placed);
    this.#placed = items;
    const awaited = this.#awaitedIn(fresh);
    const data: FleetData = { ...fresh, items, awaited };
    return { data, revision: fresh.revision, ...sendTimeOf(fresh) };
  }

  readonly refusal = streamLimitMessage;

  readonly changes = {
    stream: (after: number, signal: AbortSignal) => this.#stream(after, signal),
    apply: (
      data: FleetData,
      message: FleetStreamMessage,
    ): LiveStep<FleetData> => {
      switch (message.type) {
        case 'changes':
          return {
            type: 'data',
            data: this.#matching(applyFleetChanges(data, message)),
            ...sendTimeOf(message),
          };
        case 'resync':
          return { type: 'reload' };
        case 'error':
          return { type: 'problem', message: message.message };
        case 'heartbeat':
          return { type: 'heartbeat', ...sendTimeOf(message) };
        default:
          return { type: 'unknown' };
      }
    },
  };

  /** Makes the next load sort the rows. */
  sortAgain(): void {
    this.#placed = [];
  }

  /** Makes the next load return more rows. */
  showMore(): void {
    this.#wanted += STEP;
  }

  async *#stream(
    after: number,
    signal: AbortSignal,
  ): AsyncGenerator<FleetStreamMessage> {
    try {
      for await (const message of this.#api.streamFleet({ after, signal })) {
        if (message.type === 'changes') {
          this.#streamed.remove(message.removed);
          this.#streamed.add(message.changed);
        }
        yield message;
      }
    } finally {
      // Without the stream, the remembered rows would go stale.
      this.#streamed.clear();
    }
  }

  /**
   * Applies recent streamed changes to a list. The backend replica that served
   * the list can lag behind the streaming replica, which does not repeat
   * changes.
   */
  #withStreamed(list: AppListView): FleetData {
    const streamed = this.#streamed.of(list.items);
    if (streamed.changed.length + streamed.removed.length === 0) return list;
    const { revision, asOf, sentAt } = list;
    const data = this.#matching(
      applyFleetChanges(list, {
        type: 'changes',
        revision,
        asOf,
        sentAt,
        ...streamed,
      }),
    );
    return { ...data, items: data.items.sort(fleetOrder(this.#query)) };
  }

  /** Streamed rows that belong in the list but are missing from it. */
  #awaitedIn({ items, nextCursor }: FleetData): AppSummary[] | undefined {
    // A row that sorts after the last row may be on a page that is not loaded.
    const last = nextCursor ? items.at(-1) : undefined;
    const awaited = this.#streamed
      .beyond(items)
      .filter(row => !last || fleetOrder(this.#query)(row, last) < 0)
      .filter(row => matchesFleetQuery(row, this.#query));
    return awaited.length > 0 ? awaited : undefined;
  }

  /** Loads page by page. The wanted row count can grow in between. */
  async #listWanted(signal: AbortSignal): Promise<AppListView> {
    const items: AppSummary[] = [];
    const limit = () => Math.min(PAGE, this.#wanted - items.length);
    const query = { ...this.#query, limit: limit() };
    const first = await listKnownApps(this.#api, query, signal);
    items.push(...first.items);
    let cursor = first.nextCursor;
    while (cursor && items.length < this.#wanted) {
      const next = { ...this.#query, limit: limit(), cursor };
      const page = await this.#api.listApps(next, { signal });
      items.push(...page.items);
      cursor = page.nextCursor;
    }
    return { ...first, items, nextCursor: cursor };
  }

  /** Drops the rows that no longer match the filters on state, protection and tests. */
  #matching(data: FleetData): FleetData {
    const { state, protection, restoreTest } = this.#query;
    const items = data.items.filter(item =>
      matchesFleetQuery(item, { state, protection, restoreTest }),
    );
    const total = data.total - (data.items.length - items.length);
    if (total === data.total) return data;
    // A dropped row also leaves the counts of the other filters, which a reload corrects.
    const outdatedSince = data.outdatedSince ?? data.revision;
    return { ...data, items, total, outdatedSince };
  }
}

/** Compares rows in the chosen order. By default only the state counts, worst first. */
export function fleetOrder({
  sort,
  order,
}: Pick<AppListQuery, 'sort' | 'order'>): (
  a: AppSummary,
  b: AppSummary,
) => number {
  if (sort || order) return compareApps(sort, order);
  return (a, b) =>
    Number(appSortValue(a, 'state')) - Number(appSortValue(b, 'state'));
}
