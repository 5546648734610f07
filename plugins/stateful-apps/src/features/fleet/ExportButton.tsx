import { useApi } from '@backstage/core-plugin-api';
import Box from '@material-ui/core/Box';
import Alert from '@material-ui/lab/Alert';
import {
  AppListView,
  AppSummary,
  parseAppId,
} from '@stateful-apps/backstage-plugin-common';
import useAsyncFn from 'react-use/esm/useAsyncFn';
import { errorMessage } from '../../api/errors';
import { StatefulAppsApi, statefulAppsApiRef } from '../../api/StatefulAppsApi';
import { saveFile } from '../../components/saveFile';
import { TextButton } from '../../components/TextButton';
import { useText } from '../../hooks/useText';
import { visibleText } from '../../model/text';
import { FleetFilters } from './useFleetFilters';

/** The headers are not translated, because scripts read them. */
const COLUMNS: Record<string, (app: AppSummary) => unknown> = {
  cluster: it => parseAppId(it.id).cluster,
  namespace: it => parseAppId(it.id).namespace,
  name: it => parseAppId(it.id).name,
  kind: it => it.provider ?? it.kind,
  state: it => it.state,
  reason: it => it.details?.reason,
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
};

/** A spreadsheet runs a cell that starts like a formula, even a quoted one. Some locales also start a cell at a semicolon. */
function cellOf(value: unknown): string {
  const text = [value ?? []]
    .flat()
    .join(' ')
    .replace(/(^|[;\t\r\n])(?=[\s"]*[-=+@＝＋－＠])/g, "$1'");
  return `"${text.replaceAll('"', '""')}"`;
}

/** All pages of a list as CSV. The byte order mark makes Excel read it as UTF-8. */
export async function fleetCsv(
  api: Pick<StatefulAppsApi, 'listApps'>,
  filters: FleetFilters,
): Promise<string> {
  const lines = [Object.keys(COLUMNS).join()];
  let cursor: string | undefined;
  do {
    // In any other order, an app that changes between two pages could be skipped.
    const page: AppListView = await api.listApps({
      ...filters,
      sort: 'name',
      order: 'asc',
      details: true,
      limit: 200,
      cursor,
    });
    for (const app of page.items)
      lines.push(
        Object.values(COLUMNS)
          .map(read => cellOf(read(app)))
          .join(),
      );
    cursor = page.nextCursor;
  } while (cursor);
  return `\uFEFF${lines.join('\r\n')}\r\n`;
}

/** Saves the apps that match the filters. */
export function ExportButton({
  filters,
  isIncomplete,
}: {
  filters: FleetFilters;
  isIncomplete: boolean;
}) {
  const api = useApi(statefulAppsApiRef);
  const t = useText();
  const [{ loading, error }, save] = useAsyncFn(
    async () =>
      saveFile(
        `stateful-apps${isIncomplete ? '-incomplete' : ''}.csv`,
        new Blob([await fleetCsv(api, filters)], { type: 'text/csv' }),
      ),
    [api, filters, isIncomplete],
  );
  return (
    <Box ml={2}>
      <TextButton disabled={loading} onClick={save}>
        {t('fleet.export')}
      </TextButton>
      {error && (
        <Alert severity="error">
          {t('fleet.exportFailed', {
            message: visibleText(errorMessage(error)),
          })}
        </Alert>
      )}
    </Box>
  );
}
