import {
  AppListView,
  AppSummary,
  FleetStreamMessage,
  parseAppId,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import {
  protectionStateOf,
  restoreTestStateOf,
} from '@stateful-apps/backstage-plugin-common/internal';
import { AppListQuery } from '../../api';

/** The list as it is shown. */
export interface FleetData extends AppListView {
  /**
   * The first revision that changed an app outside the loaded rows, such as a
   * new app. A reload clears it.
   */
  outdatedSince?: number;
  /**
   * Streamed apps that belong in the list, but that the backend replica serving
   * it does not know yet. Each load recomputes this.
   */
  awaited?: readonly AppSummary[];
}

type Changes = Extract<FleetStreamMessage, { type: 'changes' }>;

function countFilling(rows: readonly AppSummary[]): number {
  return rows.filter(it => it.isFilling).length;
}

/** The counts of all pages, after the loaded rows have changed. */
function recount<T extends string>(
  counts: Record<T, number>,
  [before, after]: AppSummary[][],
  keyOf: (row: AppSummary) => T | undefined,
): Record<T, number> {
  const next = { ...counts };
  const add = (row: AppSummary, amount: number) => {
    const key = keyOf(row);
    if (key) next[key] += amount;
  };
  before.forEach(row => add(row, -1));
  after.forEach(row => add(row, 1));
  return next;
}

/**
 * Applies changes in place. Rows keep their entities and owners, because the
 * stream has no catalog data.
 */
export function applyFleetChanges(
  data: FleetData,
  message: Changes,
): FleetData {
  const changed = new Map(
    message.changed.map(item => [item.id, item] as const),
  );
  const removed = new Set(message.removed.map(stringifyAppRef));
  const items: AppSummary[] = [];
  for (const item of data.items) {
    if (removed.delete(item.id)) continue;
    const { entityRefs, owners } = item;
    const next = { ...(changed.get(item.id) ?? item), entityRefs, owners };
    changed.delete(item.id);
    items.push(next);
  }
  const isBeyond = changed.size > 0 || removed.size > 0;
  const rows = [data.items, items];
  const { protection, restoreTests } = data;
  return {
    ...data,
    items,
    counts: recount(data.counts, rows, it => it.state),
    protection: protection && recount(protection, rows, protectionStateOf),
    restoreTests:
      restoreTests &&
      recount(restoreTests, rows, it => restoreTestStateOf(it.protection)),
    filling:
      (data.filling ?? 0) + countFilling(items) - countFilling(data.items),
    total: data.total + items.length - data.items.length,
    revision: message.revision,
    asOf: message.asOf,
    sentAt: message.sentAt,
    clusters: message.clusters ?? data.clusters,
    problems: message.clusters ? message.problems : data.problems,
    outdatedSince:
      data.outdatedSince ?? (isBeyond ? message.revision : undefined),
  };
}

/** Whether an app matches a query, judging by its row alone. */
export function matchesFleetQuery(
  row: AppSummary,
  query: AppListQuery,
): boolean {
  // A streamed row has no owners, nodes or recommendations.
  if (query.owner || query.mine || query.node || query.recommendation)
    return false;
  const { id, kind, state, sentence = '' } = row;
  const { cluster, namespace, name } = parseAppId(id);
  const text = `${id} ${sentence}`.toLowerCase();
  const search = (query.search ?? '').trim().toLowerCase();
  // The names of its pods and PVCs end with the app's name and an ordinal.
  const isFound =
    text.includes(search) || search.replace(/-\d+$/, '-').endsWith(`${name}-`);
  return (
    (query.cluster ?? cluster) === cluster &&
    (query.namespace ?? namespace) === namespace &&
    (query.kind ?? kind) === kind &&
    (query.state ?? state) === state &&
    (query.protection?.includes(protectionStateOf(row)) ?? true) &&
    (query.restoreTest?.some(it => it === restoreTestStateOf(row.protection)) ??
      true) &&
    isFound
  );
}

/**
 * Keeps apps in their current positions and appends new apps, so that rows do
 * not jump.
 */
export function preserveOrder(
  fresh: readonly AppSummary[],
  placed: readonly AppSummary[],
): AppSummary[] {
  const unplaced = new Map(fresh.map(item => [item.id, item] as const));
  const kept: AppSummary[] = [];
  for (const { id } of placed) {
    const item = unplaced.get(id);
    if (item) kept.push(item);
    unplaced.delete(id);
  }
  return [...kept, ...unplaced.values()];
}
