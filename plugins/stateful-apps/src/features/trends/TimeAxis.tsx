import { makeStyles } from '@material-ui/core/styles';
import { TrendRange, TrendsView } from '@stateful-apps/backstage-plugin-common';
import { PointerEvent } from 'react';
import { toneColor } from '../../components/useToneStyles';
import { useText } from '../../hooks/useText';

const TICK_MINUTES: Record<TrendRange, number> = {
  '1h': 15,
  '24h': 6 * 60,
  '7d': 24 * 60,
};

/** Maps time to the width of a chart. */
export interface TimeScale {
  from: number;
  to: number;
  /** From 0 to 100. */
  percent(ms: number): number;
  /** The time under the pointer, in the element that handles the event. */
  timeAt(event: PointerEvent): number;
}

export function timeScale(trends: TrendsView): TimeScale {
  const from = Date.parse(trends.from);
  const to = Date.parse(trends.asOf);
  return {
    from,
    to,
    percent: ms =>
      Math.min(100, Math.max(0, (100 * (ms - from)) / (to - from))),
    timeAt: ({ clientX, currentTarget }) => {
      const { left, width } = currentTarget.getBoundingClientRect();
      return from + ((clientX - left) / (width || 1)) * (to - from);
    },
  };
}

/** The index that Left, Right, Page Up, Page Down, Home or End moves to. `undefined` for other keys. */
export function indexAfterKey(
  key: string,
  index: number,
  count: number,
): number | undefined {
  const moves: Record<string, number | undefined> = {
    ArrowLeft: -1,
    ArrowRight: 1,
    PageDown: -10,
    PageUp: 10,
    Home: -count,
    End: count,
  };
  const move = moves[key];
  return move && Math.max(0, Math.min(count - 1, index + move));
}

const useStyles = makeStyles(
  theme => ({
    axis: {
      position: 'relative',
      height: 20,
      fontSize: '0.75rem',
      lineHeight: '22px',
      whiteSpace: 'nowrap',
      color: toneColor('quiet', theme),
    },
    tick: {
      position: 'absolute',
      transform: 'translateX(-50%)',
      '&::before': {
        content: '""',
        position: 'absolute',
        left: '50%',
        height: 4,
        borderLeft: '1px solid',
      },
    },
    now: { position: 'absolute', right: 0 },
  }),
  { name: 'StatefulAppsTimeAxis' },
);

/** Labels at round local times. Screen readers get each time with its value instead. */
export function TimeAxis({ trends }: { trends: TrendsView }) {
  const classes = useStyles();
  const t = useText();
  const scale = timeScale(trends);
  const format: Intl.DateTimeFormatOptions =
    trends.range === '7d'
      ? { month: 'short', day: 'numeric' }
      : { hour: 'numeric', minute: '2-digit' };
  const ticks: Date[] = [];
  const date = new Date(scale.from);
  date.setHours(0, 0, 0, 0);
  while (date.getTime() < scale.to) {
    const percent = scale.percent(date.getTime());
    // Labels near the ends would overflow or cover "now".
    if (percent > 3 && percent < 87) ticks.push(new Date(date));
    date.setMinutes(date.getMinutes() + TICK_MINUTES[trends.range]);
  }
  return (
    <div className={classes.axis} aria-hidden>
      {ticks.map(tick => (
        <span
          key={tick.getTime()}
          className={classes.tick}
          style={{ left: `${scale.percent(tick.getTime())}%` }}
        >
          {tick.toLocaleString(undefined, format)}
        </span>
      ))}
      <span className={classes.now}>{t('trends.now')}</span>
    </div>
  );
}
