import { Entity, stringifyEntityRef } from '@backstage/catalog-model';
import { useEntity } from '@backstage/plugin-catalog-react';
import Box from '@material-ui/core/Box';
import { OpenManual } from '../manual/ReasonLink';
import { useEntityApps } from './useEntityApps';
import { isStatefulAppsAvailable } from '../../isStatefulAppsAvailable';
import { EntityApps } from './EntityApps';
import { KubernetesTabLink } from '../../components/KubernetesTabLink';
import { ListProblems } from '../../components/ListProblems';
import { BoardSkeleton } from '../../components/BoardSkeleton';
import { LoadError } from '../../components/LoadError';
import { NotAnnotated } from '../../components/states/NotAnnotated';
import { NotFound } from './NotFound';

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
