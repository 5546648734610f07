import Tab from '@material-ui/core/Tab';
import Tabs from '@material-ui/core/Tabs';
import { makeStyles } from '@material-ui/core/styles';
import { AppView } from '@stateful-apps/backstage-plugin-common';
import { ReactNode, useEffect, useId, useRef } from 'react';
import { Link } from 'react-router-dom';
import { toneColor } from '../../components/useToneStyles';
import { useText } from '../../hooks/useText';
import { SubTab, SubTabs } from './subTabs';

const useStyles = makeStyles(
  theme => ({
    bar: {
      minHeight: 0,
      padding: theme.spacing(0, 0.75),
      borderBottom: `1px solid ${theme.palette.divider}`,
    },
    // Tabs wrap instead of scrolling, so that none is hidden on a narrow screen.
    list: { flexWrap: 'wrap' },
    indicator: { display: 'none' },
    tab: {
      minWidth: 0,
      minHeight: 40,
      padding: theme.spacing(0, 1.25),
      fontSize: '0.875rem',
      fontWeight: 500,
      letterSpacing: 0,
      textTransform: 'none',
      opacity: 1,
      color: toneColor('quiet', theme),
      // Backstage's own hover background is light in the dark theme too.
      '&:hover': {
        color: theme.palette.text.primary,
        background: theme.palette.action.hover,
      },
      '&[aria-selected=true]': {
        color: theme.palette.text.primary,
        boxShadow: `inset 0 -3px 0 ${theme.palette.primary.main}`,
      },
      '&:focus-visible': {
        outline: `2px solid ${theme.palette.primary.main}`,
        outlineOffset: -2,
      },
    },
    panel: {
      outline: 'none',
      '& > section:first-child': { borderTop: 0 },
    },
  }),
  { name: 'StatefulAppsSubTabs' },
);

/** The sub-tabs as links, and the panel of the selected sub-tab. */
export function SubTabBar(props: {
  view: AppView;
  tabs: SubTabs;
  children: ReactNode;
}) {
  const { view, tabs } = props;
  const classes = useStyles();
  const t = useText();
  const id = useId();
  const panel = useRef<HTMLDivElement>(null);
  const shown = useRef(tabs.current);

  // A button that switches the sub-tab disappears with its panel, and the focus with it.
  useEffect(() => {
    if (shown.current === tabs.current) return;
    shown.current = tabs.current;
    if (document.activeElement === document.body) {
      panel.current?.focus({ preventScroll: true });
    }
  }, [tabs]);

  const { high = 0, medium = 0, low = 0 } = view.advice ?? {};
  const total = high + medium + low;
  const label = (tab: SubTab) => {
    const name = t(`app.tabs.${tab}`);
    if (tab !== 'recommendations' || total === 0) return name;
    return high > 0
      ? t('app.tabs.urgent', { name, total: String(total), high: String(high) })
      : t('app.tabs.counted', { name, total: String(total) });
  };
  return (
    <>
      <Tabs
        value={tabs.current}
        aria-label={t('app.tabs.label', { app: view.ref.name })}
        classes={{
          root: classes.bar,
          flexContainer: classes.list,
          indicator: classes.indicator,
        }}
      >
        {tabs.available.map(tab => (
          <Tab
            key={tab}
            id={`${id}-${tab}`}
            value={tab}
            label={label(tab)}
            className={classes.tab}
            component={Link}
            to={tabs.linkTo(tab)}
            aria-controls={tab === tabs.current ? id : undefined}
            disableRipple
          />
        ))}
      </Tabs>
      <div
        id={id}
        ref={panel}
        role="tabpanel"
        tabIndex={-1}
        aria-labelledby={`${id}-${tabs.current}`}
        className={classes.panel}
      >
        {props.children}
      </div>
    </>
  );
}
