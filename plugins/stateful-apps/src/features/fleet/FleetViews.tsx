import { useApi } from '@backstage/core-plugin-api';
import Button from '@material-ui/core/Button';
import ButtonGroup from '@material-ui/core/ButtonGroup';
import { makeStyles } from '@material-ui/core/styles';
import { Link } from 'react-router-dom';
import { statefulAppsApiRef } from '../../api';
import { useText } from '../../hooks/useText';

const useStyles = makeStyles(
  theme => ({
    root: {
      marginBottom: theme.spacing(2),
      '& a': { textTransform: 'none', minWidth: 80 },
    },
  }),
  { name: 'StatefulAppsFleetViews' },
);

/** Switches between the apps, the nodes and the activity, and keeps the chosen cluster. */
export function FleetViews({
  current,
  cluster,
}: {
  current: 'apps' | 'nodes' | 'activity';
  cluster?: string;
}) {
  const api = useApi(statefulAppsApiRef);
  const classes = useStyles();
  const t = useText();
  if (!api.listNodes || !api.getClusterForecast) return null;
  const search = cluster && `?${new URLSearchParams({ cluster })}`;
  const root = current === 'apps' ? '.' : '..';
  const views = [
    { view: 'apps', label: t('nodes.apps'), pathname: root },
    { view: 'nodes', label: t('nodes.title'), pathname: `${root}/nodes` },
    ...(api.listActivity
      ? [
          {
            view: 'activity',
            label: t('fleet.activity.title'),
            pathname: `${root}/activity`,
          },
        ]
      : []),
  ];
  return (
    <nav className={classes.root} aria-label={t('nodes.views')}>
      <ButtonGroup size="small" color="primary" disableElevation>
        {views.map(({ view, label, pathname }) => (
          <Button
            key={view}
            component={Link}
            role="link"
            to={{ pathname, search }}
            variant={view === current ? 'contained' : 'outlined'}
            aria-current={view === current ? 'page' : undefined}
          >
            {label}
          </Button>
        ))}
      </ButtonGroup>
    </nav>
  );
}
