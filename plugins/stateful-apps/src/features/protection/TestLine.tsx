import { useApi } from '@backstage/core-plugin-api';
import Box from '@material-ui/core/Box';
import Alert from '@material-ui/lab/Alert';
import {
  AppRef,
  RestoreTestStatus,
  statefulAppsBackupRehearsePermission,
  statefulAppsBackupRestorePermission,
} from '@stateful-apps/backstage-plugin-common';
import { ReactNode } from 'react';
import useAsyncFn from 'react-use/esm/useAsyncFn';
import { errorMessage } from '../../api/errors';
import { statefulAppsApiRef } from '../../api/StatefulAppsApi';
import { Age } from '../../components/Age';
import { Button } from '../../components/Button';
import { Collapsible } from '../../components/Collapsible';
import { TextButton } from '../../components/TextButton';
import { useToneStyles } from '../../components/useToneStyles';
import { useAccess } from '../../hooks/useAccess';
import { useText } from '../../hooks/useText';
import { visibleSentence } from '../../model/text';
import { GuideLinks } from '../manual/GuideLinks';
import { NextRun } from './NextRun';
import { describeSchedule } from './scheduleModel';
import { testFigures } from './testModel';
import { useStartTest } from './useStartTest';

/** It takes a second step, so that the failure is read first. */
function Accept({ app, id }: { app: AppRef; id: string }) {
  const tests = useApi(statefulAppsApiRef).restoreTests;
  const t = useText();
  const [{ error, loading, value }, accept] = useAsyncFn(
    async () => tests?.accept(app, id),
    [tests, app, id],
  );
  const label = t('restoreTests.accept.show');
  return (
    <Collapsible show={label} hide={label}>
      <Box mb={1}>
        <Box mb={1}>{t('restoreTests.accept.warning')}</Box>
        <Button
          variant="outlined"
          size="small"
          disabled={loading || value !== undefined}
          onClick={accept}
        >
          {t('restoreTests.accept.now')}
        </Button>
      </Box>
      {error && (
        <Alert severity="error">{visibleSentence(errorMessage(error))}</Alert>
      )}
    </Collapsible>
  );
}

/** When restores are tested, and what the last test found. Its result stands at the top of the tab. */
export function TestLine(props: {
  app: AppRef;
  status: RestoreTestStatus;
  /** What the page already says above it. */
  said: string;
  /** The button that shows all results. */
  children: ReactNode;
}) {
  const { app, status } = props;
  const { state, reason, last, running, skipped, schedule, nextAt } = status;
  const tones = useToneStyles();
  const t = useText();
  const { isDenied } = useAccess(app);
  const { start, isStarting, alert } = useStartTest(app);
  const figures = last && state !== 'never' ? testFigures(last, t) : [];
  return (
    <>
      <div>
        {schedule
          ? describeSchedule({ text: schedule }, t)
          : t('restoreTests.unscheduled')}
      </div>
      {running ? (
        <div>
          {t('restoreTests.running')} <Age instant={running.startedAt} />.
        </div>
      ) : (
        <NextRun nextAt={nextAt} />
      )}
      <div className={tones.quiet}>
        {!props.said.includes(reason) && (
          <>
            <GuideLinks text={visibleSentence(reason)} />
            {figures.length > 0 && ` (${figures.join(', ')})`}{' '}
          </>
        )}
        {skipped && <GuideLinks text={visibleSentence(skipped)} />}
      </div>
      {start && (
        <Box display="flex" flexWrap="wrap" gridColumnGap={12}>
          {!isDenied(statefulAppsBackupRehearsePermission) && (
            <TextButton
              disabled={isStarting || running !== undefined}
              onClick={() => start({})}
            >
              {t('restoreTests.start')}
            </TextButton>
          )}
          {props.children}
        </Box>
      )}
      {!running && alert}
      {start &&
        status.isAcceptable &&
        last &&
        !isDenied(statefulAppsBackupRestorePermission) && (
          <Accept key={last.id} app={app} id={last.id} />
        )}
    </>
  );
}
