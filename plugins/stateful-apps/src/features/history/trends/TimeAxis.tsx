import { makeStyles } from '@material-ui/core/styles';
import { TrendRange, TrendsView } from '@stateful-apps/backstage-plugin-common';
import { PointerEvent } from 'react';
import { NARROW } from '../../../components/DataTable';
import { toneColor } from '../../../components/useToneStyles';
import { useText } from '../../../hooks/useText';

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

/** The shorter axes of the range 1 h, in minutes. */
const SHORT_AXES = [
  { minutes: 5, tick: 1 },
  { minutes: 10, tick: 2 },
  { minutes: 20, tick: 5 },
  { minutes: 40, tick: 10 },
];

/** The shortest axis that holds everything observed, if that is less than the range. */
function fittedAxis({ range, asOf, lanes, events }: TrendsView) {
  const starts = [
    ...lanes.flatMap(({ spans }) => spans[0]?.from ?? []),
    ...events.map(it => it.at),
  ];
  if (range !== '1h' || starts.length === 0) return undefined;
  const age = Date.parse(asOf) - Math.min(...starts.map(it => Date.parse(it)));
  return SHORT_AXES.find(({ minutes }) => age <= minutes * 60_000);
}

export function timeScale(trends: TrendsView): TimeScale {
  const to = Date.parse(trends.asOf);
  const minutes = fittedAxis(trends)?.minutes;
  const from = minutes ? to - minutes * 60_000 : Date.parse(trends.from);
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
      // On a phone, the labels would overlap each other and "now".
      [NARROW]: { '&:nth-last-child(even)': { display: 'none' } },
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
  const tickMinutes = fittedAxis(trends)?.tick ?? TICK_MINUTES[trends.range];
  const ticks: Date[] = [];
  const date = new Date(scale.from);
  date.setHours(0, 0, 0, 0);
  while (date.getTime() < scale.to) {
    const percent = scale.percent(date.getTime());
    // Labels near the ends would overflow or cover "now".
    if (percent > 3 && percent < 87) ticks.push(new Date(date));
    date.setMinutes(date.getMinutes() + tickMinutes);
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
