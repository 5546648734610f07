import { useApi } from '@backstage/core-plugin-api';
import Button from '@material-ui/core/Button';
import ButtonGroup from '@material-ui/core/ButtonGroup';
import { makeStyles } from '@material-ui/core/styles';
import classNames from 'classnames';
import { useEffect, useRef } from 'react';
import { Helmet } from 'react-helmet';
import { Link, useLocation, useNavigationType } from 'react-router-dom';
import { statefulAppsApiRef } from '../api';
import { useText } from '../hooks/useText';

const useStyles = makeStyles(
  theme => ({
    above: { marginBottom: theme.spacing(2) },
    root: {
      '& a': { textTransform: 'none', minWidth: 80 },
      '& a:focus-visible': {
        outline: `2px solid ${theme.palette.text.primary}`,
        zIndex: 1,
      },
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
  // Each view has its own switch, so the one that had the focus is gone.
  const nav = useRef<HTMLElement>(null);
  const { state } = useLocation();
  const isSwitched = useNavigationType() === 'PUSH' && state?.isSwitch;
  useEffect(() => {
    if (isSwitched)
      nav.current?.querySelector<HTMLElement>('[aria-current]')?.focus();
  }, [isSwitched]);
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
    <nav
      ref={nav}
      className={classNames(classes.root, current !== 'apps' && classes.above)}
      aria-label={t('nodes.views')}
    >
      {current !== 'apps' && (
        <Helmet
          title={`${views.find(it => it.view === current)?.label ?? ''} | ${t('title')}`}
        />
      )}
      {/* Material UI's focus ripple throws if a button gets the focus as it mounts. */}
      <ButtonGroup
        size="small"
        color="primary"
        disableElevation
        disableFocusRipple
      >
        {views.map(({ view, label, pathname }) => (
          <Button
            key={view}
            component={Link}
            role="link"
            to={{ pathname, search }}
            state={{ isSwitch: true }}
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
