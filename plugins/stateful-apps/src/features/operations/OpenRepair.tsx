import { Link } from '@backstage/core-components';
import { makeStyles } from '@material-ui/core/styles';
import {
  AppView,
  RepairRun,
  RepairsView,
} from '@stateful-apps/backstage-plugin-common';
import { Suspense } from 'react';
import { ToneIcon } from '../../components/ToneIcon';
import { UserLink } from '../../components/UserLink';
import { useToneStyles } from '../../components/useToneStyles';
import { QueryResult } from '../../hooks/useAppQuery';
import { useText } from '../../hooks/useText';
import { formatTime } from '../../model/format';
import { visibleText } from '../../model/text';
import { PlanDialog, RunPanel, usePreloadedPanels } from './lazyPanels';
import { runName } from './model/repairName';
import { useOpenRepair } from './useOpenRepair';
import { runningRepair } from './useRepairs';

const useStyles = makeStyles(
  theme => ({
    root: {
      display: 'flex',
      gap: theme.spacing(1),
      padding: theme.spacing(1.25, 2),
      borderBottom: `1px solid ${theme.palette.divider}`,
      fontSize: '0.9375rem',
      overflowWrap: 'anywhere',
    },
    icon: { fontSize: '1.25rem', flex: 'none' },
  }),
  { name: 'StatefulAppsRunningRepair' },
);

/**
 * A banner for a running repair: when it started, who approved it, and a link
 * to its progress.
 */
function RunningRepair({ run, view }: { run: RepairRun; view: AppView }) {
  const classes = useStyles();
  const tones = useToneStyles();
  const t = useText();
  const { linkTo } = useOpenRepair(run.ref);
  return (
    <div className={classes.root} role="status">
      <ToneIcon tone="busy" className={`${classes.icon} ${tones.busy}`} />
      <span>
        <UserLink
          user={run.approvedBy}
          within={t('repair.run.running', {
            what: runName(run, t, view.snapshots?.items),
            time: formatTime(run.approvedAt),
            user: visibleText(run.approvedBy),
          })}
        />{' '}
        <Link to={linkTo({ id: run.id })}>{t('repair.run.watch')}</Link>
      </span>
    </div>
  );
}

/**
 * The plan or repair that the URL names, and a banner for a running repair that
 * is not open.
 */
export function OpenRepair(props: {
  view: AppView;
  repairs: QueryResult<RepairsView>;
}) {
  const { view, repairs } = props;
  const { open, show } = useOpenRepair(view.ref);
  usePreloadedPanels(view.verdict.state);
  if (open && 'id' in open) {
    return (
      <Suspense fallback={null}>
        <RunPanel
          key={open.id}
          app={view.ref}
          id={open.id}
          isCounted={view.operation?.id === open.id}
          onClose={() => show(undefined)}
        />
      </Suspense>
    );
  }
  const running = runningRepair(repairs.value);
  return (
    <>
      {running && <RunningRepair run={running} view={view} />}
      {open && (
        <Suspense fallback={null}>
          <PlanDialog
            view={view}
            request={open.request}
            off={repairs.value?.off}
            onAsk={request => show({ request })}
            onApproved={run => {
              repairs.retry();
              show({ id: run.id });
            }}
            onClose={() => show(undefined)}
          />
        </Suspense>
      )}
    </>
  );
}
