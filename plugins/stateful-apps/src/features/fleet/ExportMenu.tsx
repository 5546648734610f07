import { useApi } from '@backstage/core-plugin-api';
import Alert from '@material-ui/lab/Alert';
import useAsyncFn from 'react-use/esm/useAsyncFn';
import { errorMessage } from '../../api/errors';
import { statefulAppsApiRef } from '../../api/StatefulAppsApi';
import { MenuButton } from '../../components/MenuButton';
import { saveFile } from '../../components/saveFile';
import { useText } from '../../hooks/useText';
import { visibleText } from '../../model/text';
import { fleetCsv } from './fleetCsv';
import { testsCsv } from './testsCsv';
import { FleetFilters } from './useFleetFilters';

/** Saves the apps that match the filters, or a year of restore tests for an auditor. */
export function ExportMenu(props: {
  filters: FleetFilters;
  isIncomplete: boolean;
}) {
  const api = useApi(statefulAppsApiRef);
  const tests = api.restoreTests;
  const t = useText();
  const [{ loading, error }, save] = useAsyncFn(
    async (file: string, csv: Promise<string>) =>
      saveFile(file, new Blob([await csv], { type: 'text/csv' })),
    [],
  );
  const appsFile = `stateful-apps${props.isIncomplete ? '-incomplete' : ''}.csv`;
  const entries = [
    {
      key: 'apps',
      label: t('fleet.exportApps'),
      onClick: () => save(appsFile, fleetCsv(api, props.filters)),
    },
  ];
  if (tests)
    entries.push({
      key: 'tests',
      label: t('restoreTests.export'),
      onClick: () => save('restore-tests.csv', testsCsv(tests, Date.now())),
    });
  return (
    <>
      <MenuButton
        label={t('fleet.export')}
        text={t('fleet.export')}
        entries={entries.map(it => ({ ...it, disabled: loading }))}
      />
      {error && (
        <Alert severity="error" style={{ order: 1, width: '100%' }}>
          {t('fleet.exportFailed', {
            message: visibleText(errorMessage(error)),
          })}
        </Alert>
      )}
    </>
  );
}
