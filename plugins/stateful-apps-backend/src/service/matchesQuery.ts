import {
  hasNoRecentBackup,
  isDataAtRisk,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { AppRecord } from '../state/AppRecord';
import { ListAppsRequest } from '../apps/StatefulAppsService';

/** The filters of a list on the app itself, all but the one on its state. */
export function matchesQuery(
  { view, summary }: AppRecord,
  query: ListAppsRequest,
  nowMs: number,
): boolean {
  const { ref, kind, verdict } = view;
  if (!isOneOf(ref.cluster, query.clusters)) return false;
  if (!isOneOf(ref.namespace, query.namespaces)) return false;
  if (!isOneOf(kind, query.kinds)) return false;
  if (query.dataAtRisk && !isDataAtRisk(summary)) return false;
  if (query.noRecentBackup && !hasNoRecentBackup(summary, nowMs)) return false;
  if (!query.search) return true;
  const text = `${stringifyAppRef(ref)} ${verdict.sentence}`;
  return text.toLowerCase().includes(query.search.toLowerCase());
}

function isOneOf<T>(value: T, allowed: readonly T[] | undefined): boolean {
  return !allowed?.length || allowed.includes(value);
}
