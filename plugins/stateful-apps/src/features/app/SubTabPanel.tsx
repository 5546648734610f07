import { ErrorBoundary, Progress } from '@backstage/core-components';
import Box from '@material-ui/core/Box';
import { makeStyles } from '@material-ui/core/styles';
import { AppView, RepairsView } from '@stateful-apps/backstage-plugin-common';
import { pointBackCommand } from '@stateful-apps/backstage-plugin-common/internal';
import { lazy, Suspense, useMemo } from 'react';
import { useNavigate } from 'react-router-dom';
import { CopyButton } from '../../components/Copy';
import { toneColor } from '../../components/useToneStyles';
import { QueryResult } from '../../hooks/useAppQuery';
import { useText } from '../../hooks/useText';
import { visibleText } from '../../model/text';
import { Board } from '../board/Board';
import { FailedClients } from '../board/FailedClients';
import { boardModel } from '../board/model/board';
import { ClaimTable } from '../volumes/ClaimTable';
import { MissingOwnersNotice, NoOwner } from './NoOwner';
import { Siblings } from './Siblings';
import { SubTabs } from './subTabs';

const useStyles = makeStyles(
  theme => ({
    root: {
      padding: theme.spacing(1, 2),
      borderBottom: `1px solid ${theme.palette.divider}`,
      fontSize: '0.875rem',
      color: toneColor('quiet', theme),
      overflowWrap: 'anywhere',
    },
    text: { margin: 0 },
    command: { color: theme.palette.text.primary },
  }),
  { name: 'StatefulAppsOwnersNotTold' },
);

/**
 * Warns that the entity's owners get no notifications because the StatefulSet
 * is not linked to the entity, and shows the fix.
 */
function MissingEntityLinkNotice(props: { view: AppView; entityRef: string }) {
  const { view, entityRef } = props;
  const classes = useStyles();
  const t = useText();
  const { ref, entityRefs, pointedAt = entityRefs } = view;
  if (pointedAt.includes(entityRef)) return null;
  const command = pointBackCommand({ ...ref, source: view.set.source }, [
    ...pointedAt,
    entityRef,
  ]);
  return (
    <div className={classes.root}>
      <p className={classes.text}>
        {t('board.owners.notTold', { entity: entityRef })}
      </p>
      <code className={classes.command}>{visibleText(command)}</code>
      <CopyButton text={command} label={t('board.owners.copy')} />
    </div>
  );
}

const HistoryLanes = lazy(() =>
  import('../history/HistoryLanes').then(it => ({ default: it.HistoryLanes })),
);
const PastRepairs = lazy(() =>
  import('../operations/PastRepairs').then(it => ({ default: it.PastRepairs })),
);
const DetailPanel = lazy(() =>
  import('./DetailPanel').then(it => ({ default: it.DetailPanel })),
);

interface PanelProps {
  view: AppView;
  tabs: SubTabs;
  repairs: QueryResult<RepairsView>;
  /** The entity whose page shows the app. */
  entityRef?: string;
}

/** The content of the selected sub-tab. The other sub-tabs load nothing. */
export function SubTabPanel(props: PanelProps) {
  const t = useText();
  const { current } = props.tabs;
  const Panel = current === 'overview' ? Overview : DetailPanel;
  return (
    // A failed download must not take the status and the repairs with it.
    <ErrorBoundary key={current}>
      <Suspense fallback={<Progress aria-label={t('board.inspect.loading')} />}>
        <Panel {...props} />
      </Suspense>
    </ErrorBoundary>
  );
}

function Overview({ view, tabs, repairs, entityRef }: PanelProps) {
  const t = useText();
  const navigate = useNavigate();
  const board = useMemo(() => boardModel(view, t), [view, t]);
  return (
    <>
      {tabs.missingOwners && <MissingOwnersNotice {...tabs.missingOwners} />}
      <FailedClients members={view.otherMembers} />
      {view.identities.length === 0 ? (
        view.leftoverClaims.length > 0 && (
          <Box px={1}>
            <ClaimTable
              label={t('overview.kept')}
              claims={view.leftoverClaims}
            />
          </Box>
        )
      ) : (
        <Board
          app={view.ref}
          caption={t('board.caption', { app: view.ref.name })}
          board={board}
          asOf={view.asOf}
          hasLogs={tabs.available.includes('logs')}
          onLogs={pod => navigate(tabs.linkTo('logs', [pod]))}
        />
      )}
      <Siblings view={view} />
      {/* Shows the error: without the list, it is unknown whether a repair is running. */}
      {repairs.error && !repairs.value && (
        <Suspense fallback={null}>
          <PastRepairs view={view} repairs={repairs} />
        </Suspense>
      )}
      <Suspense fallback={null}>
        <HistoryLanes view={view} compact />
      </Suspense>
      {tabs.whyUnowned && (
        <NoOwner
          app={{ ...view.ref, source: view.set.source }}
          why={tabs.whyUnowned}
        />
      )}
      {entityRef && tabs.mayLackOwners && !tabs.whyUnowned && (
        <MissingEntityLinkNotice view={view} entityRef={entityRef} />
      )}
    </>
  );
}
