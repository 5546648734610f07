import { Link } from '@backstage/core-components';
import { Entity, stringifyEntityRef } from '@backstage/catalog-model';
import { makeStyles } from '@material-ui/core/styles';
import { hasKubernetesTab } from '../hasKubernetesTab';
import { useText } from '../hooks/useText';
import { useEntityLink } from './useEntityLink';

const useStyles = makeStyles(
  theme => ({
    root: {
      fontSize: '0.8125rem',
      fontFamily: theme.typography.fontFamily,
    },
  }),
  { name: 'StatefulAppsKubernetesTabLink' },
);

/** The way from our tab of an entity to that of the Kubernetes plugin, where it has one. */
export function KubernetesTabLink(props: { entity: Entity }) {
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
