import Button from '@material-ui/core/Button';
import Paper from '@material-ui/core/Paper';
import Typography from '@material-ui/core/Typography';
import { makeStyles } from '@material-ui/core/styles';
import {
  AppRef,
  AppView,
  offerRepairs,
} from '@stateful-apps/backstage-plugin-common';
import { useCallback, useMemo, useState } from 'react';
import { BackupAge } from '../features/backups/BackupAge';
import { BackupsSection } from '../features/backups/BackupsSection';
import { RecoveryOffer } from '../features/backups/RestoreOffers';
import { useSupportsBackups } from '../features/backups/useBackups';
import { runningRepair } from '../hooks/runningRepair';
import { ServerClock } from '../hooks/ServerClock';
import { useOpenRepair } from '../hooks/useOpenRepair';
import { useRepairs } from '../hooks/useRepairs';
import { useStatefulApp } from '../hooks/useStatefulApp';
import { useText } from '../hooks/useText';
import { boardModel } from '../viewModel/boardModel';
import { headlineModel } from '../viewModel/headlineModel';
import { noticesModel } from '../viewModel/noticesModel';
import { setFacts } from '../viewModel/setFacts';
import { Advice } from './advice/Advice';
import { Board } from './Board';
import { Headline } from './Headline';
import { LeftoverClaims } from './LeftoverClaims';
import { LiveAge } from './LiveAge';
import { Logs } from './logs/Logs';
import { Notices } from './Notices';
import { OtherMembers } from './OtherMembers';
import { OwnersNotTold } from './OwnersNotTold';
import { OpenRepair } from './repair/OpenRepair';
import { PastRepairs } from './repair/PastRepairs';
import { RepairButton } from './repair/RepairButton';
import { RepairMenu } from './repair/RepairMenu';
import { RepairOffers } from './repair/RepairOffers';
import { ServerViews } from './serverViews/ServerViews';
import { Places } from './places/Places';
import { SetSection } from './SetSection';
import { Settings } from './Settings';
import { BoardSkeleton } from './states/BoardSkeleton';
import { Failed } from './states/Failed';
import { Gone } from './states/Gone';
import { Timeline } from './timeline/Timeline';
import { toneColor } from './useToneStyles';
import { WhatIf } from './whatIf/WhatIf';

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
      alignItems: 'baseline',
      justifyContent: 'space-between',
      gap: theme.spacing(0, 2),
      padding: theme.spacing(1.5, 2),
      borderBottom: `1px solid ${theme.palette.divider}`,
    },
    title: { fontSize: '1.25rem', fontWeight: 600 },
    where: {
      marginLeft: theme.spacing(1),
      fontSize: '0.875rem',
      fontWeight: 400,
      color: toneColor('quiet', theme),
      overflowWrap: 'anywhere',
    },
    backup: { textTransform: 'none', textDecoration: 'underline dotted' },
  }),
  { name: 'StatefulAppsAppBoard' },
);

/** Everything about one app, live. */
export function AppBoard(props: {
  app: AppRef;
  /** The entity on whose page it is. */
  entityRef?: string;
}) {
  const { app, entityRef } = props;
  const classes = useStyles();
  const t = useText();
  const state = useStatefulApp(app);
  if (state.status === 'connecting') return <BoardSkeleton />;
  if (state.status === 'failed') return <Failed error={state.error} />;
  return (
    <Paper variant="outlined" component="article" className={classes.root}>
      <header className={classes.head}>
        <Typography component="h2" className={classes.title}>
          {app.name}
          <span className={classes.where}>
            {t('board.subtitle', { ...app })}
          </span>
        </Typography>
        <LiveAge state={state} />
      </header>
      {state.status === 'gone' && (
        <Gone
          app={app}
          reason={state.reason}
          isLastSeenBelow={state.data !== undefined}
        />
      )}
      {state.data && (
        <AppBoardBody
          view={state.data}
          ahead={state.ahead}
          entityRef={entityRef}
        />
      )}
    </Paper>
  );
}

function AppBoardBody(props: {
  view: AppView;
  /** As in the state that the view is of. */
  ahead?: number;
  entityRef?: string;
}) {
  const { view, ahead = 0, entityRef } = props;
  const classes = useStyles();
  const t = useText();
  const repairs = useRepairs(view);
  const { linkTo } = useOpenRepair(view.ref);
  const running = runningRepair(repairs.value);
  // Any other repair changes one thing; what is asked of a person may be another.
  const repairLink =
    running?.request.repair === 'quorum'
      ? linkTo({ id: running.id })
      : undefined;
  const [wantedLogs, setWantedLogs] = useState<{ pod: string }>();
  const onLogs = useCallback((pod: string) => setWantedLogs({ pod }), []);
  const supportsBackups = useSupportsBackups(view);
  const [backupsOpened, setBackupsOpened] = useState(0);
  const models = useMemo(
    () => ({
      headline: headlineModel(view, t, repairLink),
      notices: noticesModel(view, t),
      board: boardModel(view, t),
      set: setFacts(view, t),
      offers: { app: view.ref, requests: offerRepairs(view) },
    }),
    [view, t, repairLink],
  );
  const repairButton = <RepairButton view={view} repairs={repairs.value} />;
  return (
    <ServerClock.Provider value={ahead}>
      <RepairOffers.Provider value={models.offers}>
        <Headline
          headline={models.headline}
          aside={
            supportsBackups &&
            view.backup && (
              <Button
                size="small"
                className={classes.backup}
                onClick={() => setBackupsOpened(count => count + 1)}
              >
                <BackupAge status={view.backup} />
              </Button>
            )
          }
        >
          {supportsBackups && !running ? (
            <RecoveryOffer view={view}>{repairButton}</RecoveryOffer>
          ) : (
            repairButton
          )}
          <RepairMenu name={view.ref.name} />
        </Headline>
        <OpenRepair view={view} repairs={repairs} />
        <Notices notices={models.notices} />
        {entityRef && <OwnersNotTold view={view} entityRef={entityRef} />}
        <Board
          app={view.ref}
          caption={t('board.caption', { app: view.ref.name })}
          board={models.board}
          asOf={view.asOf}
          onLogs={onLogs}
        />
        <OtherMembers members={view.otherMembers} />
        <LeftoverClaims claims={view.leftoverClaims} />
        {supportsBackups && (
          <BackupsSection view={view} openRequests={backupsOpened} />
        )}
        <Logs view={view} wanted={wantedLogs} />
        <ServerViews view={view} />
        <Places view={view} />
        <WhatIf view={view} />
        <Advice view={view} />
        <PastRepairs view={view} repairs={repairs} />
        <Timeline view={view} />
        <SetSection rows={models.set} asOf={view.asOf} />
        <Settings settings={view.settings} />
      </RepairOffers.Provider>
    </ServerClock.Provider>
  );
}
