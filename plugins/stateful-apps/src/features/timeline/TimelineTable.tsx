import { makeStyles } from '@material-ui/core/styles';
import classNames from 'classnames';
import { memo } from 'react';
import { TimelineRowModel } from './model';
import { FactLine } from '../../components/FactLine';
import { ToneIcon } from '../../components/ToneIcon';
import { useToneStyles } from '../../components/useToneStyles';
import { Lanes } from '../../components/timeline/Lanes';

const useStyles = makeStyles(
  theme => ({
    time: {
      whiteSpace: 'nowrap',
      fontVariantNumeric: 'tabular-nums',
      [theme.breakpoints.down('sm')]: { whiteSpace: 'normal' },
    },
    band: { borderLeft: '6px solid currentColor', whiteSpace: 'nowrap' },
    state: { display: 'inline-flex', alignItems: 'center', gap: 4 },
    isNew: { fontWeight: 700 },
    icon: { fontSize: '1rem' },
    lane: { position: 'relative', whiteSpace: 'nowrap' },
    what: { minWidth: 180 },
  }),
  { name: 'StatefulAppsTimelineRow' },
);

/** One entry of a timeline. */
export const TimelineRow = memo(
  (props: { row: TimelineRowModel; lanes: number }) => {
    const { time, at, state, lane, about, what } = props.row;
    const { lanes } = props;
    const classes = useStyles();
    const tones = useToneStyles();
    return (
      <tr>
        <td className={classes.time}>
          <time dateTime={at}>{time}</time>
        </td>
        <td className={classNames(state && [classes.band, tones[state.tone]])}>
          {state && (
            <span
              className={classNames(classes.state, {
                [classes.isNew]: state.isNew,
              })}
            >
              {state.isNew && (
                <ToneIcon tone={state.tone} className={classes.icon} />
              )}
              {state.word}
            </span>
          )}
        </td>
        <td className={classes.lane}>
          <Lanes count={lanes} dot={lane} />
          {about}
        </td>
        <td className={classes.what}>
          <FactLine fact={what} asOf={at} />
        </td>
      </tr>
    );
  },
);

TimelineRow.displayName = 'TimelineRow';
