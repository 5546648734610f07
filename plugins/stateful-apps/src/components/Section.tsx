import Typography from '@material-ui/core/Typography';
import { makeStyles } from '@material-ui/core/styles';
import { ReactNode, useId } from 'react';
import { toneColor } from './useToneStyles';

const useStyles = makeStyles(
  theme => ({
    root: {
      padding: theme.spacing(2),
      borderTop: `1px solid ${theme.palette.divider}`,
    },
    head: { display: 'flex', flexWrap: 'wrap', alignItems: 'center' },
    title: { marginRight: 'auto', fontSize: '0.9375rem', fontWeight: 600 },
    description: { fontSize: '0.8125rem', color: toneColor('quiet', theme) },
  }),
  { name: 'StatefulAppsSection' },
);

/** A titled section of a sub-tab. */
export function Section(props: {
  title: string;
  /** Leaves the title to screen readers, because the sub-tab has the same name. */
  isTitleHidden?: boolean;
  description?: string;
  /** Default: `h3`. */
  heading?: 'h2' | 'h3';
  /** Buttons beside the title. */
  actions?: ReactNode;
  children: ReactNode;
}) {
  const classes = useStyles();
  const id = useId();
  return (
    <section className={classes.root} aria-labelledby={id}>
      <div className={classes.head}>
        <Typography
          id={id}
          component={props.heading ?? 'h3'}
          variant={props.isTitleHidden ? 'srOnly' : 'body1'}
          className={classes.title}
        >
          {props.title}
        </Typography>
        {props.actions}
      </div>
      {props.description && (
        <Typography className={classes.description}>
          {props.description}
        </Typography>
      )}
      {props.children}
    </section>
  );
}
