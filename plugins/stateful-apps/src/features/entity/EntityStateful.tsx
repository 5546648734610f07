import { Entity, stringifyEntityRef } from '@backstage/catalog-model';
import { Link } from '@backstage/core-components';
import { useEntity } from '@backstage/plugin-catalog-react';
import Box from '@material-ui/core/Box';
import { makeStyles } from '@material-ui/core/styles';
import { BoardSkeleton } from '../../components/BoardSkeleton';
import { ListProblems } from '../../components/ListProblems';
import { LoadError } from '../../components/LoadError';
import { useEntityLink } from '../../components/useEntityLink';
import { hasKubernetesTab } from '../../hasKubernetesTab';
import { useText } from '../../hooks/useText';
import { isStatefulAppsAvailable } from '../../isStatefulAppsAvailable';
import { OpenManual } from '../manual/ReasonLink';
import { EntityApps } from './EntityApps';
import { NotAnnotated, NotFound } from './NotFound';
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

/** A link to the entity's Kubernetes tab, if it has one. */
function KubernetesTabLink(props: { entity: Entity }) {
  const { entity } = props;
  const classes = useStyles();
  const t = useText();
  const entityLink = useEntityLink();
  if (!hasKubernetesTab(entity)) return <></>;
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
  const { entity } = useEntity();
  return isStatefulAppsAvailable(entity) ? (
    <>
      <AnnotatedEntity entity={entity} />
      <OpenManual />
    </>
  ) : (
    <NotAnnotated entity={entity} />
  );
}

function AnnotatedEntity(props: { entity: Entity }) {
  const { entity } = props;
  const state = useEntityApps(entity);
  if (state.status === 'connecting') return <BoardSkeleton />;
  const link = <KubernetesTabLink entity={entity} />;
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
  if (!state.data) return <BoardSkeleton />;
  if (state.data.items.length === 0) {
    return (
      <>
        {above}
        <NotFound entity={entity} list={state.data} />
      </>
    );
  }
  return (
    <>
      {' '}
      <ListProblems problems={state.data.problems} />
      <EntityApps
        list={state.data}
        entityRef={stringifyEntityRef(entity)}
        links={link}
      />
    </>
  );
}
