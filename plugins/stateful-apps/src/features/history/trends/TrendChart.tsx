import { makeStyles, useTheme } from '@material-ui/core/styles';
import {
  TrendMetric,
  TrendsView,
} from '@stateful-apps/backstage-plugin-common';
import { line } from 'd3-shape';
import { KeyboardEvent, useId, useState } from 'react';
import { toneColor } from '../../../components/useToneStyles';
import { useText } from '../../../hooks/useText';
import { formatBytes, formatTime } from '../../../model/format';
import { axisMax, gapsOf, stepsWithData } from './chartModel';
import { indexAfterKey, TimeAxis, timeScale } from './TimeAxis';

const HEIGHT = 120;
/** Each series has its own dash pattern, so that colour is not needed to tell them apart. */
const STROKES = [
  { tone: 'busy', dash: undefined },
  { tone: 'warn', dash: '7 4' },
  { tone: 'good', dash: '2 3' },
  { tone: 'quiet', dash: '9 3 2 3' },
  { tone: 'bad', dash: '4 7' },
] as const;

const useStyles = makeStyles(
  theme => ({
    root: {
      flex: '1 1 380px',
      minWidth: 0,
      margin: theme.spacing(2, 0, 0),
      fontFamily: theme.typography.fontFamily,
      fontSize: '0.8125rem',
    },
    title: { fontWeight: 600, marginRight: theme.spacing(1) },
    note: { color: toneColor('quiet', theme) },
    empty: {
      margin: theme.spacing(1, 0, 0),
      padding: theme.spacing(2),
      border: `1px dashed ${theme.palette.divider}`,
      borderRadius: 4,
      color: toneColor('quiet', theme),
    },
    grid: {
      display: 'grid',
      gridTemplateColumns: 'auto minmax(0, 1fr)',
      columnGap: theme.spacing(1),
      marginTop: theme.spacing(1.5),
      '& > :not(:first-child)': { gridColumn: 2 },
    },
    values: {
      display: 'flex',
      flexDirection: 'column',
      justifyContent: 'space-between',
      margin: '-6px 0',
      fontSize: '0.75rem',
      lineHeight: '12px',
      textAlign: 'right',
      color: toneColor('quiet', theme),
    },
    plot: {
      '& > svg': { display: 'block', overflow: 'visible' },
      '&:focus-visible': {
        outline: `2px solid ${theme.palette.primary.main}`,
        outlineOffset: 3,
      },
    },
    rule: { stroke: theme.palette.divider },
    gap: { fill: theme.palette.text.primary, opacity: 0.06 },
    cursor: { stroke: toneColor('quiet', theme) },
    legend: {
      display: 'flex',
      flexWrap: 'wrap',
      gap: theme.spacing(0.25, 2),
      marginTop: theme.spacing(0.5),
      fontVariantNumeric: 'tabular-nums',
      overflowWrap: 'anywhere',
      '& svg': { marginRight: 6, verticalAlign: 'middle' },
    },
  }),
  { name: 'StatefulAppsTrendChart' },
);

interface Props {
  trends: TrendsView;
  metric: TrendMetric;
  title: string;
  subtitle: string;
  /** Shown instead of a chart without samples. */
  empty: string;
  unit: 'count' | 'bytes';
  /** Draws bars, for values that exist only at single moments. */
  isDiscrete?: boolean;
}

/** A small chart. Its legend shows the values at a cursor, which the pointer and the arrow keys move. */
export function TrendChart(props: Props) {
  const classes = useStyles();
  return (
    <figure className={classes.root}>
      <figcaption>
        <span className={classes.title}>{props.title}</span>{' '}
        <span className={classes.note}>{props.subtitle}</span>
      </figcaption>
      {props.metric.series.length > 0 ? (
        <Plot {...props} />
      ) : (
        <p className={classes.empty}>{props.empty}</p>
      )}
    </figure>
  );
}

function Plot({ trends, metric, title, unit, isDiscrete }: Props) {
  const { series, total } = metric;
  const classes = useStyles();
  const theme = useTheme();
  const t = useText();
  const keysId = useId();
  // The cursor is a time, not a step, so that it stays in place when the range moves on.
  const [cursorAt, setCursorAt] = useState<number>();

  const scale = timeScale(trends);
  const max = axisMax(series, unit);
  const timeOf = (step: number) =>
    Date.parse(trends.from) + step * trends.stepMs;
  const x = (step: number) => scale.percent(timeOf(step));
  const y = (value: number) => HEIGHT * (1 - value / max);
  const format = (value: number | null) => {
    if (value === null) return t('trends.noData');
    return unit === 'bytes' ? formatBytes(value) : value.toLocaleString();
  };
  const colorOf = (index: number) => toneColor(STROKES[index].tone, theme);
  const strokeOf = (index: number) => ({
    stroke: colorOf(index),
    strokeDasharray: STROKES[index].dash,
    strokeWidth: 2,
  });
  const path = line<number | null>()
    .defined(value => value !== null)
    .x((_value, step) => x(step))
    .y(value => y(value ?? 0));

  // The cursor stops once in each gap, so that keyboard users notice the gap.
  const gaps = isDiscrete ? [] : gapsOf(series);
  const filled = stepsWithData(series);
  const stops = [...filled, ...gaps.map(gap => gap.first)].sort(
    (a, b) => a - b,
  );
  const distance = (step: number) =>
    Math.abs(timeOf(step) - (cursorAt ?? timeOf(filled[filled.length - 1])));
  const cursor = stops.reduce((a, b) => (distance(b) < distance(a) ? b : a));
  const time = formatTime(new Date(timeOf(cursor)).toISOString(), {
    seconds: true,
  });
  const values = series.map(it => `${it.name}: ${format(it.values[cursor])}`);

  function onKeyDown(event: KeyboardEvent) {
    const next = indexAfterKey(event.key, stops.indexOf(cursor), stops.length);
    if (next === undefined || event.altKey || event.metaKey) return;
    event.preventDefault();
    setCursorAt(timeOf(stops[next]));
  }

  return (
    <div className={classes.grid}>
      <div className={classes.values} aria-hidden>
        {[max, max / 2, 0].map(value => (
          <span key={value}>{format(value)}</span>
        ))}
      </div>
      <div
        className={classes.plot}
        role="slider"
        tabIndex={0}
        aria-label={title}
        aria-describedby={keysId}
        aria-valuemin={0}
        aria-valuemax={stops.length - 1}
        aria-valuenow={stops.indexOf(cursor)}
        aria-valuetext={[time, ...values].join(', ')}
        onKeyDown={onKeyDown}
        onPointerMove={event => setCursorAt(scale.timeAt(event))}
        onPointerLeave={() => setCursorAt(undefined)}
        onBlur={() => setCursorAt(undefined)}
      >
        <svg width="100%" height={HEIGHT} aria-hidden>
          {gaps.map(({ first, last }) => (
            <rect
              key={first}
              className={classes.gap}
              x={`${x(first - 0.5)}%`}
              width={`${x(last + 0.5) - x(first - 0.5)}%`}
              height={HEIGHT}
            />
          ))}
          {[0, HEIGHT / 2, HEIGHT].map(at => (
            <line key={at} className={classes.rule} x2="100%" y1={at} y2={at} />
          ))}
          {cursorAt !== undefined && (
            <line
              className={classes.cursor}
              x1={`${x(cursor)}%`}
              x2={`${x(cursor)}%`}
              y2={HEIGHT}
            />
          )}
          {!isDiscrete && (
            <svg
              viewBox={`0 0 100 ${HEIGHT}`}
              preserveAspectRatio="none"
              overflow="visible"
            >
              {series.map((it, index) => (
                <path
                  key={it.name}
                  d={path(it.values) ?? undefined}
                  fill="none"
                  strokeLinejoin="round"
                  vectorEffect="non-scaling-stroke"
                  {...strokeOf(index)}
                />
              ))}
            </svg>
          )}
          {series.map((it, index) =>
            it.values.map((value, step, all) => {
              if (value === null) return null;
              // A value between two gaps has no line segment, so it needs a dot.
              const isAlone = (all[step - 1] ?? all[step + 1] ?? null) === null;
              if (!isDiscrete && !isAlone && step !== cursor) return null;
              return (
                <svg
                  key={step}
                  x={`${x(step)}%`}
                  overflow="visible"
                  fill={colorOf(index)}
                >
                  {isDiscrete && (
                    <rect
                      x={-2}
                      y={y(value)}
                      width={4}
                      height={HEIGHT - y(value)}
                    />
                  )}
                  {(step === cursor || !isDiscrete) && (
                    <circle cy={y(value)} r={step === cursor ? 4 : 2.5} />
                  )}
                </svg>
              );
            }),
          )}
        </svg>
      </div>
      <TimeAxis trends={trends} />
      <div className={classes.legend}>
        <span className={classes.note}>{time}</span>
        {series.map((it, index) => (
          <span key={it.name}>
            <svg width={22} height={4} aria-hidden>
              <line x2={22} y1={2} y2={2} {...strokeOf(index)} />
            </svg>
            {it.name} <b>{format(it.values[cursor])}</b>
          </span>
        ))}
        {total > series.length && (
          <span className={classes.note}>
            {t('trends.highest', {
              shown: String(series.length),
              total: String(total),
            })}
          </span>
        )}
      </div>
      <span id={keysId} hidden>
        {t('trends.keys')}
      </span>
    </div>
  );
}
