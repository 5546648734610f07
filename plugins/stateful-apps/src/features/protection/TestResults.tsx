import { Progress } from '@backstage/core-components';
import { useApi } from '@backstage/core-plugin-api';
import Alert from '@material-ui/lab/Alert';
import {
  AppRef,
  RestoreTest,
  RestoreTestStatus,
  statefulAppsDiagnosticsReadPermission,
} from '@stateful-apps/backstage-plugin-common';
import useAsync from 'react-use/esm/useAsync';
import { errorMessage } from '../../api/errors';
import { StatefulAppsApi, statefulAppsApiRef } from '../../api/StatefulAppsApi';
import { Collapsible } from '../../components/Collapsible';
import { CopyBlock } from '../../components/Copy';
import { SmallTable } from '../../components/SmallTable';
import { Time } from '../../components/Time';
import { useAccess } from '../../hooks/useAccess';
import { useAppQuery } from '../../hooks/useAppQuery';
import { useText } from '../../hooks/useText';
import { visibleSentence, visibleText } from '../../model/text';
import { resultOf, testFigures } from './testModel';
import { TestState } from './TestState';

const COLUMNS = ['started', 'result', 'copy', 'details'] as const;

const loadTests = async (api: StatefulAppsApi, app: AppRef) =>
  api.restoreTests?.list(app, { limit: 20 });

function Log({ app, id }: { app: AppRef; id: string }) {
  const tests = useApi(statefulAppsApiRef).restoreTests;
  const t = useText();
  // The ID identifies the app too.
  const { value, error } = useAsync(
    async () => tests?.log(app, id),
    [tests, id],
  );
  if (error) {
    const message = visibleSentence(errorMessage(error));
    return (
      <Alert severity="error">
        {t('restoreTests.log.failed', { message })}
      </Alert>
    );
  }
  if (!value) return null;
  if (!value.log.trim()) return <div>{t('restoreTests.log.empty')}</div>;
  return (
    <CopyBlock
      title={t('restoreTests.log.title')}
      text={value.log}
      copyLabel={t('restoreTests.log.copy')}
    />
  );
}

function Details(props: { app: AppRef; test: RestoreTest; hasLog: boolean }) {
  const { app, test } = props;
  const t = useText();
  const people = (['startedBy', 'acceptedBy'] as const).flatMap(role =>
    test[role]
      ? t(`restoreTests.results.${role}`, { user: visibleText(test[role]) })
      : [],
  );
  return (
    <>
      <div>{[visibleSentence(test.reason), ...people].join(' ')}</div>
      {props.hasLog && test.state !== 'running' && test.engine !== 'consul' && (
        <Collapsible
          show={t('restoreTests.log.show')}
          hide={t('restoreTests.log.hide')}
        >
          <Log app={app} id={test.id} />
        </Collapsible>
      )}
    </>
  );
}

/** An app's newest restore tests. */
export function TestResults(props: { app: AppRef; status: RestoreTestStatus }) {
  const { app, status } = props;
  const { last, running } = status;
  const { isDenied } = useAccess(app);
  const hasLogs = !isDenied(statefulAppsDiagnosticsReadPermission);
  const t = useText();
  const mark = [last?.id, last?.acceptedBy, running?.id].join();
  const { value, error } = useAppQuery(app, mark, loadTests);
  const row = (test: RestoreTest) => [
    <Time instant={test.startedAt} />,
    <TestState result={resultOf(test)} />,
    <>
      <div title={visibleText(test.copy)}>
        {test.takenAt ? (
          <Time instant={test.takenAt} />
        ) : (
          visibleText(test.copy)
        )}
        {test.ordinal !== undefined && ` (${app.name}-${test.ordinal})`}
      </div>
      {testFigures(test, t).join(', ')}
    </>,
    <Details app={app} test={test} hasLog={hasLogs} />,
  ];
  return (
    <>
      {error && (
        <Alert severity="error">
          {t('restoreTests.results.failed', {
            message: visibleSentence(errorMessage(error)),
          })}
        </Alert>
      )}
      {!value && !error && (
        <Progress aria-label={t('restoreTests.results.loading')} />
      )}
      {value?.items.length === 0 && <p>{t('restoreTests.results.none')}</p>}
      {value && value.items.length > 0 && (
        <SmallTable
          label={t('restoreTests.results.label')}
          columns={COLUMNS.map(it => t(`restoreTests.results.${it}`))}
          rows={value.items.map(({ test }) => ({
            key: test.id,
            cells: row(test),
          }))}
        />
      )}
      {value?.nextCursor && (
        <p>
          {t('restoreTests.results.more', {
            total: String(value.items.length),
          })}
        </p>
      )}
    </>
  );
}
