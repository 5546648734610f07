import Accordion from '@material-ui/core/Accordion';
import AccordionDetails from '@material-ui/core/AccordionDetails';
import AccordionSummary from '@material-ui/core/AccordionSummary';
import { makeStyles } from '@material-ui/core/styles';
import Typography from '@material-ui/core/Typography';
import ExpandMoreIcon from '@material-ui/icons/ExpandMore';
import {
  AppListView,
  AppSummary,
  parseAppId,
} from '@stateful-apps/backstage-plugin-common';
import { ReactNode, useState } from 'react';
import { useSearchParams } from 'react-router-dom';
import { useText } from '../../hooks/useText';
import { AppBoard } from '../app/AppBoard';
import { preserveOrder } from '../fleet/fleetData';
import { AppLine } from './AppLine';

const useAppAccordionStyles = makeStyles(
  { details: { display: 'block', padding: 0 } },
  { name: 'StatefulAppsAccordion' },
);

/**
 * One of several apps. Its board and stream exist only while it is expanded.
 */
function AppAccordion(props: {
  summary: AppSummary;
  entityRef: string;
  isFirst: boolean;
}) {
  const { summary, entityRef } = props;
  const classes = useAppAccordionStyles();
  const [parameters] = useSearchParams();
  // The URL can link into this app, for example to one of its repairs.
  const isInUrl = parameters.get('app') === summary.id;
  const [isOpen, setOpen] = useState(props.isFirst || isInUrl);
  return (
    <Accordion
      variant="outlined"
      expanded={isOpen}
      onChange={(_event, open) => setOpen(open)}
      TransitionProps={{ unmountOnExit: true, timeout: 150 }}
    >
      <AccordionSummary expandIcon={<ExpandMoreIcon />}>
        <AppLine summary={summary} />
      </AccordionSummary>
      <AccordionDetails className={classes.details}>
        <AppBoard
          app={parseAppId(summary.id)}
          entityRef={entityRef}
          isOneOfSeveral
        />
      </AccordionDetails>
    </Accordion>
  );
}

const useEntityAppsStyles = makeStyles(
  theme => ({
    head: { display: 'flex', justifyContent: 'space-between' },
    heading: {
      marginBottom: theme.spacing(1),
      fontSize: '1rem',
      fontWeight: 600,
    },
  }),
  { name: 'StatefulAppsEntityApps' },
);

/**
 * An entity's apps: a single board, or a list that keeps its order. It starts
 * with the app that the URL names, or else with the worst, expanded.
 */
export function EntityApps(props: {
  list: AppListView;
  entityRef: string;
  links?: ReactNode;
}) {
  const { list, entityRef, links } = props;
  const classes = useEntityAppsStyles();
  const t = useText();
  const linked = useSearchParams()[0].get('app');
  const [{ items, of }, setShown] = useState(() => ({
    items: [...list.items].sort(
      (a, b) => Number(b.id === linked) - Number(a.id === linked),
    ),
    of: list,
  }));
  if (of !== list) {
    setShown({ items: preserveOrder(list.items, items), of: list });
  }
  if (items.length === 1) {
    return (
      <AppBoard
        app={parseAppId(items[0].id)}
        entityRef={entityRef}
        links={links}
      />
    );
  }
  return (
    <>
      <div className={classes.head}>
        <Typography component="h2" className={classes.heading}>
          {t('apps.heading', { count: items.length })}
        </Typography>
        {links}
      </div>
      {items.map((summary, index) => (
        <AppAccordion
          key={summary.id}
          summary={summary}
          entityRef={entityRef}
          isFirst={index === 0}
        />
      ))}
    </>
  );
}
