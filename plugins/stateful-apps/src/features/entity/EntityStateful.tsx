import { Entity, stringifyEntityRef } from '@backstage/catalog-model';
import { Link } from '@backstage/core-components';
import { useEntity } from '@backstage/plugin-catalog-react';
import Box from '@material-ui/core/Box';
import Paper from '@material-ui/core/Paper';
import { makeStyles } from '@material-ui/core/styles';
import {
  AppListView,
  parseAppId,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { useState } from 'react';
import { useSearchParams } from 'react-router-dom';
import { BoardSkeleton } from '../../components/BoardSkeleton';
import { FreshStyles } from '../../components/FreshStyles';
import { ListProblems } from '../../components/ListProblems';
import { LoadError } from '../../components/LoadError';
import { useEntityLink } from '../../components/useEntityLink';
import { useIsOutdated } from '../../components/useIsOutdated';
import { hasKubernetesTab } from '../../hasKubernetesTab';
import { useKubernetesLacks } from '../../hooks/useKubernetesLacks';
import { useText } from '../../hooks/useText';
import { isStatefulAppsAvailable } from '../../isStatefulAppsAvailable';
import { DeletedApp, DeletedAppAlert } from '../deletedApps/DeletedApp';
import { LostAppAlerts } from '../deletedApps/LostApp';
import { ClusterProblems } from '../fleet/ClusterProblems';
import { OpenManual } from '../manual/ReasonLink';
import { EntityApps } from './EntityApps';
import { entityAnnotations } from './model';
import { NotAnnotated, NotFound } from './NotFound';
import { UnlistedApp } from './UnlistedApp';
import { useEntityApps } from './useEntityApps';

const useStyles = makeStyles(
  theme => ({
    root: {
      fontSize: '0.8125rem',
      fontFamily: theme.typography.fontFamily,
    },
  }),
  { name: 'StatefulAppsKubernetesTabLink' },
);

/** A link to the entity's Kubernetes tab, if it has one that can show any of its apps. */
function KubernetesTabLink(props: { entity: Entity; list?: AppListView }) {
  const { entity, list } = props;
  const lacks = useKubernetesLacks();
  const classes = useStyles();
  const t = useText();
  const entityLink = useEntityLink();
  const clusters = list?.items.map(it => parseAppId(it.id).cluster) ?? [];
  if (
    !hasKubernetesTab(entity) ||
    (clusters.length > 0 && clusters.every(lacks))
  )
    return <></>;
  return (
    <div className={classes.root}>
      <Link to={entityLink(stringifyEntityRef(entity), '/kubernetes')}>
        {t('board.kubernetesTab')}
      </Link>
    </div>
  );
}

/** The tab of an entity: the board of each of its apps. */
export function EntityStateful() {
  return (
    <FreshStyles>
      <EntityTab />
    </FreshStyles>
  );
}

function EntityTab() {
  const { entity } = useEntity();
  const linked = useSearchParams()[0].get('app');
  if (linked && !isStatefulAppsAvailable(entity))
    return <UnlistedApp id={linked} />;
  return isStatefulAppsAvailable(entity) ? (
    <>
      <AnnotatedEntity
        key={[stringifyEntityRef(entity), ...entityAnnotations(entity)].join()}
        entity={entity}
      />
      <OpenManual />
    </>
  ) : (
    <NotAnnotated entity={entity} />
  );
}

function AnnotatedEntity(props: { entity: Entity }) {
  const { entity } = props;
  const state = useEntityApps(entity);
  const linked = useSearchParams()[0].get('app');
  const isOutdated = useIsOutdated(state);
  const [lastFound, setLastFound] = useState<AppListView>();
  const current = 'data' in state ? state.data : undefined;
  if (current?.items.length && current !== lastFound) setLastFound(current);
  if (state.status === 'connecting') return <BoardSkeleton />;
  const link = <KubernetesTabLink entity={entity} list={current} />;
  const above = (
    <Box mb={1} textAlign="right">
      {link}
    </Box>
  );
  if (state.status === 'failed') {
    return (
      <>
        {above}
        <LoadError error={state.error} />
      </>
    );
  }
  // The board of an app that was just deleted says what happened to its data.
  const list = current?.items.length ? current : (lastFound ?? current);
  if (!list) return <BoardSkeleton />;
  const { deleted = [] } = list;
  const lost = <LostAppAlerts apps={list.lost} />;
  const isLinkUnlisted =
    linked && deleted.every(it => stringifyAppRef(it.ref) !== linked);
  if (list.items.length === 0 && deleted.length > 0 && !isLinkUnlisted) {
    return (
      <>
        {above}
        <ListProblems problems={list.problems} />
        {lost}
        {deleted.map(app => (
          <Paper key={stringifyAppRef(app.ref)} variant="outlined">
            <DeletedApp app={app} />
          </Paper>
        ))}
      </>
    );
  }
  if (linked && list.items.length === 0) {
    return (
      <>
        <ListProblems problems={list.problems} />
        {lost}
        <UnlistedApp id={linked} />
      </>
    );
  }
  if (list.items.length === 0) {
    return (
      <>
        {above}
        {lost}
        <NotFound entity={entity} list={list} />
      </>
    );
  }
  return (
    <>
      {/* An app of a cluster that was never read is missing from the list. */}
      <ClusterProblems
        clusters={(current ?? list).clusters.filter(
          it => it.state === 'failed',
        )}
        problems={list.problems}
      />
      {lost}
      {deleted.map(app => (
        <Box key={stringifyAppRef(app.ref)} mb={1}>
          <DeletedAppAlert app={app} hasLink />
        </Box>
      ))}
      <EntityApps
        isOutdated={isOutdated || list !== current}
        list={list}
        entityRef={stringifyEntityRef(entity)}
        links={link}
      />
    </>
  );
}
