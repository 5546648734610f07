import {
  AppListView,
  AppSummary,
  AppView,
  ClusterStatusView,
  HEALTH_STATES,
  PROTECTION_STATES,
  RESTORE_TEST_STATES,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import {
  appSortValue,
  hasNoRecentBackup,
  isDataAtRisk,
  isUnproven,
  protectionStateOf,
  restoreTestStateOf,
} from '@stateful-apps/backstage-plugin-common/internal';
import { z } from 'zod';
import { matchesOwners, spellingsOf } from '../auth/matchesOwners';
import { decodeCursor, encodeCursor } from '../lib/cursor';
import { AppRecord } from '../status/AppStore';
import { ClusterDirectory } from '../status/sources';
import { ClusterFilter, ListAppsRequest } from './requests';

function tally<T extends string>(keys: readonly T[], values: T[]) {
  const counts = Object.fromEntries(keys.map(key => [key, 0]));
  for (const value of values) counts[value] += 1;
  return counts as Record<T, number>;
}

/** The filters whose values a list counts. */
type Facets = Pick<ListAppsRequest, 'states' | 'protection' | 'restoreTest'>;

export function matchesFacets(row: AppSummary, facets: Facets): boolean {
  return (
    isOneOf(row.state, facets.states) &&
    isOneOf(protectionStateOf(row), facets.protection) &&
    isOneOf(restoreTestStateOf(row.protection), facets.restoreTest)
  );
}

/** Counts each facet without its own filter, so a count is the number of rows that choosing it gives. */
export function countFacets(
  rows: AppSummary[],
  facets: Facets,
): Pick<AppListView, 'counts' | 'filling' | 'protection' | 'restoreTests'> {
  const without = (name: keyof Facets) => {
    const others = { ...facets, [name]: undefined };
    return rows.filter(it => matchesFacets(it, others));
  };
  const anyState = without('states');
  const filling = anyState.filter(it => it.isFilling).length;
  const protection = without('protection').map(protectionStateOf);
  const tests = without('restoreTest').flatMap(
    it => restoreTestStateOf(it.protection) ?? [],
  );
  return {
    counts: tally(
      HEALTH_STATES,
      anyState.map(it => it.state),
    ),
    ...(filling > 0 && { filling }),
    ...(protection.length > 0 && {
      protection: tally(PROTECTION_STATES, protection),
    }),
    ...(tests.length > 0 && {
      restoreTests: tally(RESTORE_TEST_STATES, tests),
    }),
  };
}

/** Applies the query's filters on the app itself, except the facets. */
export function matchesQuery(
  { view, summary }: AppRecord,
  query: ListAppsRequest,
  nowMs: number,
  owners: readonly string[] = [],
  entityRefs: readonly string[] = [],
): boolean {
  const { ref, kind, verdict } = view;
  if (!isOneOf(ref.cluster, query.clusters)) return false;
  if (!isOneOf(ref.namespace, query.namespaces)) return false;
  if (!isOneOf(kind, query.kinds)) return false;
  if (
    query.recommendations &&
    !view.adviceReasons?.some(it => isOneOf<string>(it, query.recommendations))
  )
    return false;
  if (!matchesRisks(summary, query, nowMs)) return false;
  if (!matchesOwners(owners, query)) return false;
  if (!query.search && !query.nodes) return true;
  const nodes = view.identities.flatMap(it => it.place?.node ?? []);
  if (query.nodes && !nodes.some(it => isOneOf(it, query.nodes))) return false;
  if (!query.search) return true;
  // Otherwise, a search for the namespace `default` would match nearly every owner.
  const refs = [...owners, ...entityRefs];
  const names = query.search.includes(':')
    ? refs.flatMap(spellingsOf)
    : refs.map(it => it.split('/').at(-1));
  const text = [
    stringifyAppRef(ref),
    verdict.sentence,
    ...nodes,
    ...names,
    verdict.reason,
    ...view.identities.map(it => it.pod?.image),
  ].join(' ');
  const search = query.search.trim().toLowerCase();
  // Most apps have several recommendations, so a part of a code would match too many.
  return (
    text.toLowerCase().includes(search) ||
    hasObjectNamed(view, search) ||
    summary.protection?.state === search ||
    (view.adviceReasons ?? []).some(it => it.toLowerCase() === search)
  );
}

function matchesRisks(
  summary: AppSummary,
  query: ListAppsRequest,
  nowMs: number,
): boolean {
  if (query.unproven && !isUnproven(summary)) return false;
  if (query.singleCopy && !summary.hasSingleCopy) return false;
  if (query.unknownCopies && !summary.hasUnknownCopies) return false;
  if (query.dataAtRisk && !isDataAtRisk(summary)) return false;
  return !query.noRecentBackup || hasNoRecentBackup(summary, nowMs);
}

/** Whether the search names a pod, PVC or PersistentVolume of the app, as an alert does. */
function hasObjectNamed(view: AppView, search: string): boolean {
  const wanted = search.replace(`${view.ref.namespace}/`, '');
  const claims = view.identities
    .flatMap(({ volumes }) => volumes.flatMap(it => it.claim ?? []))
    .concat(view.leftoverClaims);
  const names = [
    ...view.identities.map(it => it.name),
    ...claims.flatMap(it => [it.name, it.volume]),
  ];
  // Any part would match too many: most PVCs begin with `data`, and many UUIDs contain `db`.
  return wanted.includes('-')
    ? names.some(it => it?.startsWith(wanted))
    : names.includes(wanted);
}

function isOneOf<T>(value: T, allowed: readonly T[] | undefined): boolean {
  return !allowed?.length || allowed.includes(value);
}

/** A row's place in the order of `compareApps`. */
type Position = [
  value: string | number,
  name: string,
  namespace: string,
  cluster: string,
];

/**
 * One page of apps. The cursor names the last row, so added or removed rows do
 * not shift later pages.
 */
export function pageOfRows(
  records: AppRecord[],
  request: Pick<ListAppsRequest, 'limit' | 'cursor' | 'sort' | 'order'>,
): { page: AppRecord[]; nextCursor?: string } {
  const { limit, cursor, sort = 'state', order = 'asc' } = request;
  const sorting = `${sort} ${order}`;
  const direction = order === 'asc' ? 1 : -1;
  const sorted = records
    .map(record => {
      const { cluster, namespace, name } = record.view.ref;
      const value = appSortValue(record.summary, sort);
      const position: Position = [value, name, namespace, cluster];
      return { record, position };
    })
    .sort((a, b) => compare(a.position, b.position, direction));
  const last = cursor === undefined ? undefined : readCursor(cursor, sorting);
  const rest = last
    ? sorted.filter(({ position }) => compare(position, last, direction) > 0)
    : sorted;
  const shown = rest.slice(0, limit);
  const page = shown.map(({ record }) => record);
  if (rest.length <= limit) return { page };
  const { position } = shown[shown.length - 1];
  return { page, nextCursor: encodeCursor([...position, sorting]) };
}

/** Refuses the cursor of another order, which would skip or repeat rows. */
function readCursor(cursor: string, sorting: string): Position {
  const schema = z.tuple([
    z.union([z.number(), z.string()]),
    z.string(),
    z.string(),
    z.string(),
    z.literal(sorting),
  ]);
  const [value, name, namespace, cluster] = decodeCursor(schema, cursor);
  return [value, name, namespace, cluster];
}

function compare(a: Position, b: Position, direction: number): number {
  for (let index = 0; index < a.length; index++) {
    const sign = index === 0 ? direction : 1;
    if (a[index] < b[index]) return -sign;
    if (a[index] > b[index]) return sign;
  }
  return 0;
}

/** The cluster statuses and listing problems that the caller may see. */
export function visibleClusters(
  clusters: ClusterDirectory,
  mayKnow: ClusterFilter = () => true,
): { statuses: ClusterStatusView[]; problems: string[] } {
  const statuses = clusters.statuses().filter(({ name }) => mayKnow(name));
  const problems = clusters.problems();
  if (problems.length === 0 || mayKnow()) return { statuses, problems };
  return {
    statuses,
    problems: [
      'Cannot list clusters at the moment. Your Backstage administrator can see the cause.',
    ],
  };
}
