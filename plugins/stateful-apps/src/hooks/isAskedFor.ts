import {
  AppSummary,
  hasNoRecentBackup,
  isDataAtRisk,
  parseAppId,
} from '@stateful-apps/backstage-plugin-common';
import { AppListQuery } from '../api';

/** Whether an app is among those that a query asks for, as far as its row tells. */
export function matchesFleetQuery(
  row: AppSummary,
  query: AppListQuery,
  now: number,
): boolean {
  const { id, kind, state, sentence = '' } = row;
  const { cluster, namespace } = parseAppId(id);
  const text = `${id} ${sentence}`.toLowerCase();
  return (
    (query.cluster ?? cluster) === cluster &&
    (query.namespace ?? namespace) === namespace &&
    (query.kind ?? kind) === kind &&
    (query.state ?? state) === state &&
    (!query.dataAtRisk || isDataAtRisk(row)) &&
    (!query.noRecentBackup || hasNoRecentBackup(row, now)) &&
    text.includes((query.search ?? '').toLowerCase())
  );
}
