import { useApi } from '@backstage/core-plugin-api';
import Box from '@material-ui/core/Box';
import { makeStyles } from '@material-ui/core/styles';
import Alert from '@material-ui/lab/Alert';
import {
  AppRef,
  RestoreTestStatus,
  statefulAppsBackupRehearsePermission,
  statefulAppsBackupRestorePermission,
  statefulAppsDiagnosticsReadPermission,
} from '@stateful-apps/backstage-plugin-common';
import { useState } from 'react';
import useAsyncFn from 'react-use/esm/useAsyncFn';
import { errorMessage } from '../../api/errors';
import { statefulAppsApiRef } from '../../api/StatefulAppsApi';
import { HeldFor } from '../../components/Age';
import { Button } from '../../components/Button';
import { Collapsible } from '../../components/Collapsible';
import { TextButton } from '../../components/TextButton';
import { toneColor } from '../../components/useToneStyles';
import { useAccess } from '../../hooks/useAccess';
import { useText } from '../../hooks/useText';
import { visibleSentence } from '../../model/text';
import { GuideLinks } from '../manual/GuideLinks';
import { ago } from './ProtectionFacts';
import { TestButton } from './TestButton';
import { testFigures } from './testModel';
import { TestResults } from './TestResults';
import { TestState } from './TestState';

const useStyles = makeStyles(
  theme => ({
    root: { flexBasis: '100%', minWidth: 0 },
    line: {
      display: 'flex',
      flexWrap: 'wrap',
      alignItems: 'center',
      columnGap: theme.spacing(1.5),
    },
    state: { fontWeight: 600 },
    quiet: { color: toneColor('quiet', theme) },
    results: {
      overflowWrap: 'normal',
      '& td:nth-child(-n + 2)': { whiteSpace: 'nowrap' },
      '& p': { margin: theme.spacing(0.5, 0) },
    },
  }),
  { name: 'StatefulAppsTestLine' },
);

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

/** The result of an app's restore tests. It has one line while all is well. */
export function TestLine(props: {
  app: AppRef;
  status: RestoreTestStatus;
  /** What the page already says above it. */
  said?: string;
  isOutdated?: boolean;
}) {
  const { app, status, isOutdated } = props;
  const { state, reason, testedAt, last, running, skipped } = status;
  const classes = useStyles();
  const t = useText();
  const hasApi = useApi(statefulAppsApiRef).restoreTests !== undefined;
  const { isDenied } = useAccess(app);
  const [isOpen, setOpen] = useState(false);
  const isWell = (state === 'passed' || state === 'readable') && !last?.code;
  const figures = [
    ...(state === 'readable' ? [t('restoreTests.noDatabase')] : []),
    ...(last ? testFigures(last, t) : []),
  ];
  return (
    <div className={classes.root}>
      <div className={classes.line}>
        <TestState
          isLabeled
          result={state}
          isOutdated={isOutdated}
          className={classes.state}
        />
        {state !== 'never' && testedAt && (
          <span>
            {ago(testedAt, t)}
            {figures.map(it => ` · ${it}`)}
          </span>
        )}
        {running && !isOutdated && (
          <span>
            <TestState result="running" /> <HeldFor since={running.startedAt} />
          </span>
        )}
        {!isDenied(statefulAppsBackupRehearsePermission) && (
          <TestButton app={app} disabled={running !== undefined}>
            {t('restoreTests.start')}
          </TestButton>
        )}
        {hasApi && (
          <TextButton aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
            {t(`restoreTests.results.${isOpen ? 'hide' : 'show'}`)}
          </TextButton>
        )}
      </div>
      {!isWell && !props.said?.includes(reason) && (
        <div>
          <GuideLinks text={visibleSentence(reason)} />
        </div>
      )}
      {skipped && (
        <div className={classes.quiet}>
          <GuideLinks text={visibleSentence(skipped)} />
        </div>
      )}
      {hasApi &&
        status.isAcceptable &&
        last &&
        !isDenied(statefulAppsBackupRestorePermission) && (
          <Accept key={last.id} app={app} id={last.id} />
        )}
      {isOpen && (
        <div className={classes.results}>
          <TestResults
            app={app}
            status={status}
            hasLogs={!isDenied(statefulAppsDiagnosticsReadPermission)}
          />
        </div>
      )}
    </div>
  );
}
