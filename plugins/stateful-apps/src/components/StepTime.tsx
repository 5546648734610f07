import { makeStyles } from '@material-ui/core/styles';
import { useContext } from 'react';
import { ServerClock, useNow } from '../hooks/useNow';
import { useText } from '../hooks/useText';
import { StepModel, stepTime } from '../model/step';
import { Gauge } from './Gauge';

const useStyles = makeStyles(
  theme => ({
    root: {
      display: 'flex',
      flexWrap: 'wrap',
      alignItems: 'center',
      gap: theme.spacing(0, 1),
    },
    text: { fontVariantNumeric: 'tabular-nums' },
  }),
  { name: 'StatefulAppsStepTime' },
);

/**
 * The remaining or elapsed time of a step. Renders nothing if no time is known.
 */
export function StepTime(props: { step: StepModel }) {
  const { step } = props;
  const classes = useStyles();
  const t = useText();
  const ahead = useContext(ServerClock);
  const text = useNow(now => stepTime(step, now + ahead, t));
  const passed = useNow(now =>
    Math.max(0, Math.round((now + ahead - (step.since ?? 0)) / 1000)),
  );
  if (!text) return null;
  return (
    <span role="timer" className={classes.root}>
      <span className={classes.text}>{text}</span>
      {step.since !== undefined && step.by !== undefined && (
        <Gauge used={passed} whole={(step.by - step.since) / 1000} />
      )}
    </span>
  );
}
