import { CodeSnippet, Link } from '@backstage/core-components';
import { Entity } from '@backstage/catalog-model';
import Typography from '@material-ui/core/Typography';
import {
  AppListView,
  findAnnotationErrors,
  statefulAppsAppReadPermission,
} from '@stateful-apps/backstage-plugin-common';
import { InvalidAnnotation } from './InvalidAnnotation';
import { useText } from '../../hooks/useText';
import { entityAnnotations } from './model';
import { visibleText } from '../../model/text';
import { useCreateLink } from '../../components/useCreateLink';
import { useFleetLink } from '../../components/useFleetLink';
import { useSnippetStyles } from '../../components/useSnippetStyles';
import { useTemplateLink } from '../../components/useTemplateLink';
import { StateMessage } from '../../components/StateMessage';

/** The entity is annotated, but nothing was found: what was looked for, and where. */
export function NotFound(props: { entity: Entity; list: AppListView }) {
  const { entity, list } = props;
  const t = useText();
  const classes = useSnippetStyles();
  const fleetLink = useFleetLink();
  const createLink = useCreateLink();
  const nginxLink = useTemplateLink('nginx-with-identities');
  const errors = findAnnotationErrors(
    entity,
    list.clusters.map(({ name }) => name),
  );
  if (errors.length > 0) {
    return <InvalidAnnotation entity={entity} errors={errors} />;
  }
  const problems = [
    ...(list.problems ?? []),
    // A config mistake hides no app of a cluster that is fully read.
    ...list.clusters
      .filter(({ state }) => state !== 'live')
      .flatMap(cluster => cluster.configProblems ?? []),
  ];
  const clusters = list.clusters.map(
    ({ name, state, message }) =>
      `${name} (${t(`fleet.clusterState.${state}`)}${
        message ? `: ${message}` : ''
      })`,
  );
  return (
    <StateMessage
      tone="warn"
      title={t('notFound.title', { entity: entity.metadata.name })}
    >
      {problems.length > 0 && (
        <>
          <Typography component="h3" variant="subtitle2">
            {t('notFound.problems')}
          </Typography>
          <ul>
            {[...new Set(problems)].map(problem => (
              <Typography component="li" key={problem}>
                {visibleText(problem)}
              </Typography>
            ))}
          </ul>
        </>
      )}
      <Typography paragraph>
        {t('notFound.description', {
          permission: statefulAppsAppReadPermission.name,
        })}
      </Typography>
      <Typography paragraph>
        {t('notFound.pods')}{' '}
        {nginxLink && (
          <Link to={nginxLink} underline="always">
            {t('notFound.nginx')}
          </Link>
        )}
      </Typography>
      <Typography component="h3" variant="subtitle2">
        {t('notFound.annotations')}
      </Typography>
      <div className={classes.snippet}>
        <CodeSnippet
          language="yaml"
          text={entityAnnotations(entity)
            .map(([name, value]) => `${name}: ${visibleText(value)}`)
            .join('\n')}
        />
      </div>
      <Typography component="h3" variant="subtitle2">
        {t('notFound.clusters')}
      </Typography>
      <Typography paragraph>
        {clusters.length
          ? visibleText(clusters.join(', '))
          : t('notFound.noClusters')}
      </Typography>
      {fleetLink && (
        <Typography paragraph>
          <Link to={fleetLink}>{t('notFound.fleet')}</Link>
        </Typography>
      )}
      {createLink && (
        <Typography>
          <Link to={createLink}>{t('notFound.create')}</Link>
        </Typography>
      )}
    </StateMessage>
  );
}
