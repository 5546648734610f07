import { Link } from '@backstage/core-components';
import { stringifyEntityRef } from '@backstage/catalog-model';
import { useEntity } from '@backstage/plugin-catalog-react';
import { makeStyles } from '@material-ui/core/styles';
import { useEntityLink } from '../../components/useEntityLink';
import { useText } from '../../hooks/useText';
import { ENTITY_TAB_PATH } from '../../routes';

const useStyles = makeStyles(
  theme => ({ root: { margin: theme.spacing(1, 3), textAlign: 'right' } }),
  { name: 'StatefulAppsTabLink' },
);

/** A link from an entity's Kubernetes tab to its Stateful tab. */
export function StatefulTabLink() {
  const { entity } = useEntity();
  const classes = useStyles();
  const t = useText();
  const entityLink = useEntityLink();
  return (
    <div className={classes.root}>
      <Link to={entityLink(stringifyEntityRef(entity), ENTITY_TAB_PATH)}>
        {t('board.statefulTab')}
      </Link>
    </div>
  );
}
