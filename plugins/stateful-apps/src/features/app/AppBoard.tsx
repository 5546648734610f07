import { useApi } from '@backstage/core-plugin-api';
import Box from '@material-ui/core/Box';
import Paper from '@material-ui/core/Paper';
import { makeStyles } from '@material-ui/core/styles';
import Typography from '@material-ui/core/Typography';
import Alert from '@material-ui/lab/Alert';
import AlertTitle from '@material-ui/lab/AlertTitle';
import {
  AppRef,
  AppView,
  DeletedAppView,
  LostAppView,
  statefulAppsAppCreatePermission,
  statefulAppsAppDeletePermission,
  statefulAppsRepairExecutePermission,
} from '@stateful-apps/backstage-plugin-common';
import {
  offerRepairs,
  offerVolumeOperations,
  operationOf,
} from '@stateful-apps/backstage-plugin-common/internal';
import { ReactNode, Suspense, useMemo } from 'react';
import { Helmet } from 'react-helmet';
import { statefulAppsApiRef } from '../../api/StatefulAppsApi';
import { BoardSkeleton } from '../../components/BoardSkeleton';
import { TargetCluster } from '../../components/ClusterHint';
import { Collapsible } from '../../components/Collapsible';
import { LiveAge } from '../../components/LiveAge';
import { LoadError } from '../../components/LoadError';
import { OUTDATED, useIsOutdated } from '../../components/useIsOutdated';
import { toneColor } from '../../components/useToneStyles';
import { useAccess } from '../../hooks/useAccess';
import { ServerClock } from '../../hooks/useNow';
import { useStatefulApp } from '../../hooks/useStatefulApp';
import { useText } from '../../hooks/useText';
import { lastKnown } from '../../model/appearance';
import { headlineModel } from '../../model/headlineModel';
import { visibleText } from '../../model/text';
import { DeletedApp, useMissingApp } from '../deletedApps/DeletedApp';
import { DeletedSets } from '../deletedApps/DeletedSets';
import { LostApp } from '../deletedApps/LostApp';
import { RunPanel } from '../operations/lazyPanels';
import { OpenRepair } from '../operations/OpenRepair';
import { RepairMenu, RepairOffers } from '../operations/RepairMenu';
import { useOpenRepair } from '../operations/useOpenRepair';
import { useRepairs } from '../operations/useRepairs';
import { ProtectionAnswer } from '../protection/ProtectionAnswer';
import { Headline } from './Headline';
import { noticesModel, sourceText } from './model';
import { Notices } from './Notices';
import { StatusActions } from './StatusActions';
import { StatusFacts } from './StatusFacts';
import { SubTabBar } from './SubTabBar';
import { SubTabPanel } from './SubTabPanel';
import { useSubTabs } from './subTabs';

/** An app can be deleted before its cluster is lost. */
function Remains(props: { deleted?: DeletedAppView; lost?: LostAppView }) {
  return (
    <>
      {props.lost && <LostApp app={props.lost} />}
      {props.deleted && <DeletedApp app={props.deleted} />}
    </>
  );
}

/** The way back for an app that still has its last status. Most outages end, so it starts closed. */
function IfLost({ lost }: { lost?: LostAppView }) {
  const t = useText();
  if (!lost) return null;
  return (
    <Box px={2} py={1}>
      <Collapsible show={t('lostApp.show')} hide={t('lostApp.hide')}>
        <LostApp app={lost} />
      </Collapsible>
    </Box>
  );
}

/** An app that was deleted or was never found, and what it has left. */
function AppGone(props: {
  app: AppRef;
  deleted?: DeletedAppView;
  lost?: LostAppView;
  reason: string;
  wasSeen: boolean;
}) {
  const t = useText();
  if (props.deleted || props.lost) return <Remains {...props} />;
  return (
    <>
      <Alert severity="warning" square>
        <AlertTitle>
          {t(props.wasSeen ? 'gone.title' : 'gone.neverSeen', {
            app: props.app.name,
          })}
        </AlertTitle>
        <Typography variant="body2">{visibleText(props.reason)}</Typography>
      </Alert>
      <DeletedSets filter={props.app} />
    </>
  );
}

const isUnwatched = (view: AppView | undefined): boolean =>
  view?.notLive.some(it => it.resource === 'statefulsets') ?? false;

const useStyles = makeStyles(
  theme => ({
    root: {
      marginBottom: theme.spacing(3),
      overflow: 'hidden',
      fontFamily: theme.typography.fontFamily,
    },
    head: {
      display: 'flex',
      flexWrap: 'wrap',
      alignItems: 'center',
      gap: theme.spacing(0.5, 2),
      padding: theme.spacing(1, 2),
      borderBottom: `1px solid ${theme.palette.divider}`,
    },
    title: {
      flex: '1 1 240px',
      display: 'flex',
      flexWrap: 'wrap',
      alignItems: 'baseline',
      gap: theme.spacing(0, 1),
      lineHeight: 1.3,
      fontSize: '1.25rem',
      fontWeight: 600,
    },
    where: {
      fontSize: '0.875rem',
      fontWeight: 400,
      color: toneColor('quiet', theme),
      overflowWrap: 'anywhere',
    },
  }),
  { name: 'StatefulAppsAppBoard' },
);

interface Placement {
  /** The entity whose page shows the app. */
  entityRef?: string;
  /** Whether Backstage has other clusters, which an approval could be mistaken for. */
  hasOtherClusters?: boolean;
}

/** One app, live: its status and its protection, and its sub-tabs below them. */
export function AppBoard(
  props: Placement & {
    app: AppRef;
    /** Shown in the header. */
    links?: ReactNode;
  },
) {
  const { app, links, hasOtherClusters, ...placement } = props;
  const classes = useStyles();
  const t = useText();
  const state = useStatefulApp(app);
  const view = 'data' in state ? state.data : undefined;
  const api = useApi(statefulAppsApiRef);
  const { isDenied, isCreator } = useAccess(app);
  const mayDelete = !isDenied(statefulAppsAppDeletePermission);
  // Any reader may open the plans of other operations, and run their commands manually.
  const mayUpdate =
    (mayDelete || isCreator) &&
    !isDenied(statefulAppsAppCreatePermission) &&
    !isDenied(statefulAppsRepairExecutePermission);
  const isOutdated = useIsOutdated(state);
  const { open, show } = useOpenRepair(app);
  const isGone = state.status === 'gone';
  // An app that is gone has no owners, so its former owners are denied its status.
  const missing = useMissingApp(
    app,
    isGone || state.status === 'failed' || isUnwatched(view),
  );
  const offers = useMemo(
    () => ({
      app: view?.ref,
      snapshots: view?.snapshots?.items,
      cannotRollBack: view?.hasOneRevision,
      canDelete:
        mayDelete && view?.set.isCreated && api.deleteApp !== undefined,
      requests:
        view && !isGone
          ? [...offerRepairs(view), ...offerVolumeOperations(view)].filter(
              it =>
                mayUpdate || !operationOf(it).permissions?.includes('change'),
            )
          : [],
    }),
    [view, isGone, api, mayDelete, mayUpdate],
  );
  if (state.status === 'connecting') return <BoardSkeleton />;
  if (state.status === 'failed')
    return missing.deleted || missing.lost ? (
      <Remains {...missing} />
    ) : (
      <LoadError error={state.error} />
    );
  const board = (
    <Paper variant="outlined" component="article" className={classes.root}>
      <Helmet title={t('board.subtitle', { ...app })} />
      <RepairOffers.Provider value={offers}>
        <header className={classes.head}>
          <Typography component="h2" className={classes.title}>
            {app.name}
            <span className={classes.where}>
              {t('board.subtitle', { ...app })}
              {view?.set.source && ` · ${sourceText(view.set.source, t)}`}
            </span>
          </Typography>
          {/* An app on a disconnected cluster may still exist. */}
          {!(isGone && missing.lost) && <LiveAge state={state} />}
          {links}
          <RepairMenu name={app.name} />
        </header>
        {state.status === 'gone' && (
          <AppGone
            app={app}
            {...missing}
            reason={state.reason}
            wasSeen={view !== undefined}
          />
        )}
        {!isGone && <IfLost lost={missing.lost} />}
        {!view && open && 'id' in open && (
          <Suspense fallback={null}>
            <RunPanel app={app} id={open.id} onClose={() => show(undefined)} />
          </Suspense>
        )}
        {view && (
          <ServerClock.Provider value={state.ahead ?? 0}>
            <div style={isOutdated ? OUTDATED : undefined}>
              <AppBoardBody
                view={view}
                isGone={isGone}
                isOutdated={isOutdated}
                {...placement}
              />
            </div>
          </ServerClock.Provider>
        )}
      </RepairOffers.Provider>
    </Paper>
  );
  return (
    <TargetCluster.Provider value={hasOtherClusters ? app.cluster : undefined}>
      {board}
    </TargetCluster.Provider>
  );
}

function AppBoardBody(
  props: Placement & { view: AppView; isGone: boolean; isOutdated: boolean },
) {
  const { view, entityRef } = props;
  const t = useText();
  const repairs = useRepairs(view);
  const tabs = useSubTabs(view);
  const headline = headlineModel(view, t);
  const subTabs = (
    <SubTabBar view={view} tabs={tabs}>
      <SubTabPanel
        view={view}
        tabs={tabs}
        repairs={repairs}
        entityRef={entityRef}
      />
    </SubTabBar>
  );
  // The last status of a deleted app is no longer true.
  if (props.isGone) {
    return (
      <>
        <OpenRepair view={view} repairs={repairs} />
        <Box px={2} py={1}>
          <Collapsible show={t('gone.show')} hide={t('gone.hide')}>
            {subTabs}
          </Collapsible>
        </Box>
      </>
    );
  }
  return (
    <>
      <Headline
        headline={
          props.isOutdated
            ? { ...headline, ...lastKnown(headline, t) }
            : headline
        }
        since={props.isOutdated ? undefined : view.verdict.since}
        aside={
          <ProtectionAnswer
            view={view}
            isOutdated={props.isOutdated}
            details={tabs.linkTo('protection')}
          />
        }
      >
        <StatusActions view={view} repairs={repairs.value} tabs={tabs} />
        <StatusFacts view={view} tabs={tabs} />
      </Headline>
      <OpenRepair view={view} repairs={repairs} />
      <Notices notices={noticesModel(view, t)} />
      {subTabs}
    </>
  );
}
