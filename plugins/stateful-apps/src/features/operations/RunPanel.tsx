import { Progress } from '@backstage/core-components';
import { useApi } from '@backstage/core-plugin-api';
import { makeStyles } from '@material-ui/core/styles';
import Alert from '@material-ui/lab/Alert';
import { AppRef, RepairRun } from '@stateful-apps/backstage-plugin-common';
import {
  canStopWaiting,
  isForwardOnly,
} from '@stateful-apps/backstage-plugin-common/internal';
import { useContext, useEffect, useRef } from 'react';
import useAsyncFn from 'react-use/esm/useAsyncFn';
import { statefulAppsApiRef } from '../../api';
import { errorMessage } from '../../api/errors';
import { Button } from '../../components/Button';
import { toneColor } from '../../components/useToneStyles';
import { useText } from '../../hooks/useText';
import { visibleText } from '../../model/text';
import { runName } from './model/repairName';
import { RepairOffers } from './RepairMenu';
import { RunProgress } from './RunProgress';
import { useRepairRun } from './useRepairRun';

const useCancelButtonStyles = makeStyles(
  { note: { fontSize: '0.8125rem' } },
  { name: 'StatefulAppsCancelButton' },
);

/** Cancels a repair before its next step. */
function CancelButton({ run }: { run: RepairRun }) {
  const { ref, id } = run;
  const classes = useCancelButtonStyles();
  const t = useText();
  const api = useApi(statefulAppsApiRef);
  const [{ error, loading, value }, cancel] = useAsyncFn(
    () => api.cancelRepair(ref, id),
    [api, ref, id],
  );
  const isLate = isForwardOnly(run);
  if (isLate && !canStopWaiting(run)) {
    return <span className={classes.note}>{t('repair.run.cannotCancel')}</span>;
  }
  if (run.isCancelled || value) {
    return (
      <span role="status" className={classes.note}>
        {t(isLate ? 'repair.run.stopsWaiting' : 'repair.run.cancelled')}
      </span>
    );
  }
  return (
    <>
      <Button
        size="small"
        variant="outlined"
        disabled={loading}
        onClick={cancel}
      >
        {t(isLate ? 'repair.run.stopWaiting' : 'repair.run.cancel')}
      </Button>
      {error && (
        <Alert severity="error">
          {t('repair.run.cancelFailed', {
            message: visibleText(errorMessage(error)),
          })}
        </Alert>
      )}
    </>
  );
}

const useRunPanelStyles = makeStyles(
  theme => ({
    root: {
      padding: theme.spacing(1.5, 2),
      borderBottom: `1px solid ${theme.palette.divider}`,
    },
    head: {
      display: 'flex',
      flexWrap: 'wrap',
      alignItems: 'baseline',
      gap: theme.spacing(0, 1),
    },
    title: {
      flex: '1 1 200px',
      margin: 0,
      fontSize: '0.9375rem',
      fontWeight: 600,
      '&:focus': { outline: 'none' },
    },
    close: { color: toneColor('quiet', theme) },
  }),
  { name: 'StatefulAppsRunPanel' },
);

/** The progress of one repair, shown above the live board. */
export function RunPanel(props: {
  app: AppRef;
  id: string;
  /** Whether the app's status already counts the steps. */
  isCounted?: boolean;
  onClose: () => void;
}) {
  const classes = useRunPanelStyles();
  const t = useText();
  const { snapshots } = useContext(RepairOffers);
  const title = useRef<HTMLHeadingElement>(null);
  const state = useRepairRun(props.app, props.id);
  // Move the focus to the panel, whether it was opened by a click or by its
  // URL.
  useEffect(() => {
    title.current?.focus({ preventScroll: true });
    // Scroll to the whole app, to keep the status and the board in view.
    title.current?.closest('article')?.scrollIntoView?.();
  }, []);
  const run = 'data' in state ? state.data : undefined;
  const error = 'error' in state ? state.error : undefined;
  const message = error ? visibleText(errorMessage(error)) : '';
  return (
    <section className={classes.root} aria-label={t('repair.run.title')}>
      <div className={classes.head}>
        <h3 ref={title} tabIndex={-1} className={classes.title}>
          {run ? runName(run, t, snapshots) : t('repair.run.title')}
        </h3>
        {run?.state === 'running' && <CancelButton run={run} />}
        <Button
          size="small"
          variant="outlined"
          className={classes.close}
          onClick={props.onClose}
        >
          {t(run?.state === 'running' ? 'repair.run.close' : 'repair.close')}
        </Button>
      </div>
      {state.status === 'connecting' && (
        <div role="status" aria-label={t('repair.run.loading')}>
          <Progress />
        </div>
      )}
      {state.status === 'gone' && (
        <Alert severity="warning">
          {t('repair.run.gone', { message: visibleText(state.reason) })}
        </Alert>
      )}
      {error && (
        <Alert severity={run ? 'warning' : 'error'}>
          {t(run ? 'repair.run.stale' : 'repair.run.failed', { message })}
        </Alert>
      )}
      {run && <RunProgress run={run} isCounted={props.isCounted} />}
    </section>
  );
}
