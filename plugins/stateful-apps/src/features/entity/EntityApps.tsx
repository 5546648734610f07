import Typography from '@material-ui/core/Typography';
import { makeStyles } from '@material-ui/core/styles';
import {
  AppListView,
  parseAppId,
} from '@stateful-apps/backstage-plugin-common';
import { ReactNode, useState } from 'react';
import { preserveOrder } from '../../hooks/keepPlaces';
import { useText } from '../../hooks/useText';
import { AppAccordion } from '../../components/AppAccordion';
import { AppBoard } from '../app/AppBoard';

const useStyles = makeStyles(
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

/** The apps of an entity: one board, or a list that begins with the worst, unfolded, and keeps its order. */
export function EntityApps(props: {
  list: AppListView;
  entityRef: string;
  links?: ReactNode;
}) {
  const { list, entityRef, links } = props;
  const classes = useStyles();
  const t = useText();
  const [{ items, of }, setShown] = useState({ items: list.items, of: list });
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
