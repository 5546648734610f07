import { Entity, stringifyEntityRef } from '@backstage/catalog-model';
import { Link } from '@backstage/core-components';
import { EntityInfoCard, useEntity } from '@backstage/plugin-catalog-react';
import Box from '@material-ui/core/Box';
import Typography from '@material-ui/core/Typography';
import Skeleton from '@material-ui/lab/Skeleton';
import {
  AppSummary,
  parseAppId,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { summarizeApp } from '@stateful-apps/backstage-plugin-common/internal';
import { FreshStyles } from '../../components/FreshStyles';
import { ListProblems } from '../../components/ListProblems';
import { LiveAge } from '../../components/LiveAge';
import { useEntityLink } from '../../components/useEntityLink';
import { useIsOutdated } from '../../components/useIsOutdated';
import { ServerClock } from '../../hooks/useNow';
import { useStatefulApp } from '../../hooks/useStatefulApp';
import { useText } from '../../hooks/useText';
import { failureModel } from '../../model/failureModel';
import { ENTITY_TAB_PATH } from '../../routes';
import { DeletedAppAlert } from '../deletedApps/DeletedApp';
import { LostAppAlerts } from '../deletedApps/LostApp';
import { ClusterProblems } from '../fleet/ClusterProblems';
import { AppLine } from './AppLine';
import { namesStatefulSet } from './model';
import { useEntityApps } from './useEntityApps';

/** A live summary of one app. It shares its stream with the board. */
function LiveAppLine(props: { summary: AppSummary; tabPath: string }) {
  const state = useStatefulApp(parseAppId(props.summary.id));
  const view = 'data' in state ? state.data : undefined;
  const isOutdated = useIsOutdated(state);
  const ahead = 'data' in state ? state.ahead : undefined;
  return (
    <ServerClock.Provider value={ahead ?? 0}>
      <AppLine
        tabPath={props.tabPath}
        isOutdated={isOutdated}
        summary={view ? summarizeApp(view) : props.summary}
      >
        <LiveAge state={state} />
      </AppLine>
    </ServerClock.Provider>
  );
}

/** Each live line holds a connection, of which a browser has six per host without HTTP/2. */
const MAX_LIVE_LINES = 2;

/** The apps of an entity on its overview page, one line each. */
export function StatefulCard(props: {
  /** Shows no card if the entity is known to have no StatefulSet, even if it names one. */
  hideIfEmpty?: boolean;
}) {
  return (
    <FreshStyles>
      <AppsCard {...props} />
    </FreshStyles>
  );
}

function AppsCard(props: { hideIfEmpty?: boolean }) {
  const { entity } = useEntity();
  const t = useText();
  const entityLink = useEntityLink();
  const state = useEntityApps(entity);
  if (
    (props.hideIfEmpty || !namesStatefulSet(entity)) &&
    state.status !== 'failed'
  ) {
    const list = state.status === 'connecting' ? undefined : state.data;
    // An unreadable cluster may hold the entity's apps, so its warning stays.
    const isEmpty =
      !list?.items.length &&
      !list?.deleted &&
      !list?.lost &&
      !list?.problems?.length &&
      !list?.clusters.some(it => it.state === 'failed');
    if (isEmpty) return <></>;
  }
  return (
    <EntityInfoCard
      title={t('card.title')}
      footerActions={
        <Link to={entityLink(stringifyEntityRef(entity), ENTITY_TAB_PATH)}>
          {t('card.openTab')}
        </Link>
      }
    >
      <CardBody entity={entity} />
    </EntityInfoCard>
  );
}

function CardBody(props: { entity: Entity }) {
  const state = useEntityApps(props.entity);
  const isOutdated = useIsOutdated(state);
  const tabPath = useEntityLink()(
    stringifyEntityRef(props.entity),
    ENTITY_TAB_PATH,
  );
  const t = useText();
  if (state.status === 'failed') {
    const { title, next } = failureModel(state.error, t);
    return (
      <Typography variant="body2" role="alert">
        {title}. {next}
      </Typography>
    );
  }
  if (state.status === 'connecting' || !state.data) {
    return (
      <div role="status" aria-label={t('board.loading')}>
        <Skeleton height={48} />
      </div>
    );
  }
  const { items, clusters, problems, deleted = [], lost } = state.data;
  if (items.length + deleted.length === 0 && !lost) {
    const title = t('notFound.title', { entity: props.entity.metadata.name });
    return (
      <>
        <ClusterProblems clusters={clusters} problems={problems} />
        <Typography variant="body2">{title}</Typography>
      </>
    );
  }
  return (
    <>
      <ListProblems problems={problems} />
      <LostAppAlerts apps={lost} />
      {deleted.map(app => (
        <Box key={stringifyAppRef(app.ref)} mb={1}>
          <DeletedAppAlert app={app} hasLink />
        </Box>
      ))}
      {items.map((summary, index) => {
        const Line = index < MAX_LIVE_LINES ? LiveAppLine : AppLine;
        return (
          <Line
            key={summary.id}
            summary={summary}
            tabPath={tabPath}
            isOutdated={isOutdated}
          />
        );
      })}
      {isOutdated && items.length > MAX_LIVE_LINES && <LiveAge state={state} />}
    </>
  );
}

/**
 * Loads the tab from the card's chunk. Otherwise the bundler would repeat in the
 * tab's chunk all that the two share, such as the plugin's text.
 */
export const loadTab = () =>
  import('./EntityStateful').then(it => it.EntityStateful);
