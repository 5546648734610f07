import { AppSummary, parseAppId } from '@stateful-apps/backstage-plugin-common';
import {
  restoreTestStateOf,
  shownStatus,
} from '@stateful-apps/backstage-plugin-common/internal';
import { StatefulAppsApi } from '../../api/StatefulAppsApi';
import { csvOf } from './csv';
import { FleetFilters } from './useFleetFilters';

/** The headers are not translated, because scripts read them. */
const COLUMNS: Record<string, (app: AppSummary) => unknown> = {
  cluster: it => parseAppId(it.id).cluster,
  namespace: it => parseAppId(it.id).namespace,
  name: it => parseAppId(it.id).name,
  kind: it => it.provider ?? it.kind,
  state: shownStatus,
  // Only the state may call an app healthy.
  reason: ({ details }) =>
    details?.reason === 'Healthy' ? '' : details?.reason,
  message: it => it.sentence,
  since: it => it.since ?? it.changedAt,
  readyReplicas: it => it.details?.readyReplicas,
  replicas: it => it.details?.replicas,
  images: it => it.details?.images,
  storage: it => it.storage,
  usedPercent: it => it.usedPercent,
  dataAtRisk: it =>
    it.hasSingleCopy ??
    (it.hasUnknownCopies || it.storage === 'unknown' ? '' : false),
  lastBackup: it => it.backup?.lastAt,
  lastSnapshot: it => it.snapshotAt,
  recommendations: it => it.details?.recommendations,
  owners: it => it.owners,
  entities: it => it.entityRefs,
  protection: it => it.protection?.state,
  protectionReason: it => it.protection?.reason,
  schedule: it => it.protection?.schedule?.text,
  intervalSeconds: it => it.protection?.schedule?.intervalSeconds,
  nextRun: ({ protection }) =>
    protection?.schedule?.isRunning ? 'running' : protection?.schedule?.nextAt,
  newestCopy: it => it.protection?.newestAt,
  lastRestore: ({ protection }) =>
    protection && (protection.lastRestore?.triedAt ?? 'never'),
  lastRestoreKind: it => it.protection?.lastRestore?.kind,
  protectionCode: it => it.protection?.code,
  protectionIsStated: it => it.protection?.isStated,
  restoreTest: ({ protection }) => protection && restoreTestStateOf(protection),
  restoreTestReason: it => it.protection?.test?.reason,
  restoreTestedAt: it => it.protection?.test?.testedAt,
};

/** The apps that match the filters. */
export function fleetCsv(
  api: Pick<StatefulAppsApi, 'listApps'>,
  filters: FleetFilters,
): Promise<string> {
  // In any other order, an app that changes between two pages could be skipped.
  return csvOf(COLUMNS, cursor =>
    api.listApps({
      ...filters,
      sort: 'name',
      order: 'asc',
      details: true,
      limit: 200,
      cursor,
    }),
  );
}
