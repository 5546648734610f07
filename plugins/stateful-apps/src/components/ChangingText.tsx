import { makeStyles } from '@material-ui/core/styles';
import { useState } from 'react';
import { LiteralText } from './LiteralText';

const useStyles = makeStyles(
  theme => ({
    '@keyframes changed': {
      from: { backgroundColor: theme.palette.action.hover },
      to: { backgroundColor: 'transparent' },
    },
    changed: {
      borderRadius: 2,
      animation: '$changed 1.5s ease-out',
      '@media (prefers-reduced-motion: reduce)': { animation: 'none' },
    },
  }),
  { name: 'StatefulAppsChangingText' },
);

/**
 * Text that is highlighted briefly when it changes, but not when it first
 * appears.
 *
 * A highlight means that something happened to the app. Do not use this for
 * values that always change (Raft index and term, latencies, usage, ages), or
 * an idle app would blink. The highlight is as faint as a hovered row, and
 * respects `prefers-reduced-motion`.
 */
export function ChangingText(props: { text: string; literal?: boolean }) {
  const classes = useStyles();
  const [shown, setShown] = useState({ text: props.text, changes: 0 });
  if (shown.text !== props.text) {
    setShown({ text: props.text, changes: shown.changes + 1 });
  }
  return (
    <span
      key={shown.changes}
      className={shown.changes > 0 ? classes.changed : undefined}
    >
      {props.literal ? <LiteralText text={props.text} /> : props.text}
    </span>
  );
}
