import { makeStyles } from '@material-ui/core/styles';
import { AppView, TrendsView } from '@stateful-apps/backstage-plugin-common';
import {
  Fragment,
  KeyboardEvent,
  memo,
  useId,
  useMemo,
  useRef,
  useState,
} from 'react';
import { toneColor } from '../../components/useToneStyles';
import { useText } from '../../hooks/useText';
import { QUIET_LANES_POLL_MS } from '../../live/pollIntervals';
import { historyLanes, indexAt, Lane, mostEventful } from './model';
import { Band, Legend, Mark, Textures } from './symbols';
import {
  indexAfterKey,
  TimeAxis,
  TimeScale,
  timeScale,
} from './trends/TimeAxis';
import { TrendsSection } from './trends/TrendsSection';

const COMPACT_REPLICAS = 5;
/** With more lanes than this, each lane is thinner. */
const DENSE_LANES = 12;
/** The share of the range within which the pointer snaps to an event. */
const SNAP = 0.006;

const useStyles = makeStyles(
  theme => ({
    grid: {
      display: 'grid',
      gridTemplateColumns: 'fit-content(25%) minmax(0, 1fr)',
      alignItems: 'center',
      gap: theme.spacing(0.5, 1.5),
      marginTop: theme.spacing(1.5),
      fontFamily: theme.typography.fontFamily,
      fontSize: '0.8125rem',
    },
    name: { lineHeight: '14px', overflowWrap: 'anywhere' },
    lane: {
      '& > svg': { display: 'block', overflow: 'visible' },
      '&:focus-visible': {
        outline: `2px solid ${theme.palette.primary.main}`,
        outlineOffset: 2,
      },
    },
    selected: { fill: 'none', stroke: theme.palette.text.primary },
    foot: {
      gridColumn: 2,
      // Keeps the axis and the details in view while many lanes scroll by.
      position: 'sticky',
      bottom: 0,
      background: theme.palette.background.paper,
    },
    details: {
      minHeight: 20,
      margin: theme.spacing(0.5, 0, 0),
      overflowWrap: 'anywhere',
    },
    hint: { color: toneColor('quiet', theme) },
  }),
  { name: 'StatefulAppsHistoryLanes' },
);

/** Memoized, because every pointer move renders the lanes. */
const Items = memo(
  (props: { lane: Lane; scale: TimeScale; textures: string }) => {
    const { lane, scale, textures } = props;
    // Later elements cover earlier ones, so problems and events are drawn last.
    const layer = ({ event, state = 'healthy' }: Lane['items'][number]) =>
      event ? 2 + Number(event !== 'backup') : Number(state !== 'healthy');
    return (
      <>
        {[...lane.items]
          .sort((a, b) => layer(a) - layer(b))
          .map(({ from, to, state, isLeader, event }, index) =>
            event ? (
              <Mark key={index} type={event} at={scale.percent(from)} />
            ) : (
              <Band
                key={index}
                textures={textures}
                left={scale.percent(from)}
                right={scale.percent(to)}
                state={state}
                isLeader={isLeader}
              />
            ),
          )}
      </>
    );
  },
);

/** State and leadership over time, one lane per replica. `compact` shows only the most eventful replicas. */
export function HistoryLanes(props: { view: AppView; compact?: boolean }) {
  const t = useText();
  const isQuiet = props.compact && props.view.verdict.state === 'healthy';
  return (
    <TrendsSection
      view={props.view}
      title={t('history.title')}
      minPollMs={isQuiet ? QUIET_LANES_POLL_MS : undefined}
    >
      {trends => <Lanes {...props} trends={trends} />}
    </TrendsSection>
  );
}

function Lanes(props: {
  view: AppView;
  trends: TrendsView;
  compact?: boolean;
}) {
  const { view, trends, compact } = props;
  const classes = useStyles();
  const t = useText();
  const id = useId();
  const grid = useRef<HTMLDivElement>(null);
  const [cursor, setCursor] = useState<{ key: string; index: number }>();
  const [focusedKey, setFocusedKey] = useState<string>();
  const scale = useMemo(() => timeScale(trends), [trends]);
  const { app, replicas, operations } = useMemo(
    () => historyLanes(view, trends, t),
    [view, trends, t],
  );
  const shown = compact ? mostEventful(replicas, COMPACT_REPLICAS) : replicas;
  const lanes = [app, ...shown, ...(operations ? [operations] : [])];
  // All lanes share one tab stop.
  const tabStop = lanes.find(({ key }) => key === focusedKey) ?? app;
  const active = lanes.find(({ key }) => key === cursor?.key);
  const indexIn = ({ key, items }: Lane) =>
    Math.min(key === cursor?.key ? cursor.index : Infinity, items.length - 1);

  function onKeyDown(event: KeyboardEvent, lane: Lane) {
    if (event.altKey || event.metaKey) return;
    const { key } = event;
    const index = indexAfterKey(key, indexIn(lane), lane.items.length);
    if (index !== undefined) {
      setCursor({ key: lane.key, index });
    } else if (key === 'ArrowUp' || key === 'ArrowDown') {
      const row = lanes.indexOf(lane) + (key === 'ArrowUp' ? -1 : 1);
      const rows = grid.current?.querySelectorAll<HTMLElement>('[role=slider]');
      rows?.[row]?.focus();
    } else {
      return;
    }
    event.preventDefault();
  }

  return (
    <div className={classes.grid} ref={grid}>
      <Textures id={id} checked={view.verdict.checked} />
      {lanes.map(lane => {
        const { key, name, items } = lane;
        const item = items[indexIn(lane)];
        const left = scale.percent(item.from);
        return (
          <Fragment key={key}>
            <span className={classes.name} aria-hidden>
              {lane === app ? <b>{name}</b> : name}
            </span>
            <div
              className={classes.lane}
              role="slider"
              tabIndex={lane === tabStop ? 0 : -1}
              aria-label={name}
              aria-describedby={`${id}keys`}
              aria-valuemin={0}
              aria-valuemax={items.length - 1}
              aria-valuenow={indexIn(lane)}
              aria-valuetext={item.text}
              onKeyDown={event => onKeyDown(event, lane)}
              onFocus={() => {
                setFocusedKey(key);
                setCursor({ key, index: indexIn(lane) });
              }}
              onBlur={() => setCursor(undefined)}
              onPointerMove={event => {
                const slackMs = SNAP * (scale.to - scale.from);
                const index = indexAt(items, scale.timeAt(event), slackMs);
                setCursor({ key, index });
              }}
              onPointerLeave={() => setCursor(undefined)}
            >
              <svg
                width="100%"
                height={lanes.length > DENSE_LANES ? 14 : 18}
                aria-hidden
              >
                <Items lane={lane} scale={scale} textures={id} />
                {lane === active &&
                  (item.event ? (
                    <circle
                      className={classes.selected}
                      cx={`${left}%`}
                      cy="50%"
                      r={9}
                    />
                  ) : (
                    <rect
                      className={classes.selected}
                      x={`${left}%`}
                      width={`${scale.percent(item.to) - left}%`}
                      height="100%"
                    />
                  ))}
              </svg>
            </div>
          </Fragment>
        );
      })}
      <div className={classes.foot}>
        <TimeAxis trends={trends} />
        <Legend
          textures={id}
          checked={view.verdict.checked}
          hasLeader={view.kind === 'consul'}
          events={new Set(trends.events.map(({ type }) => type))}
        />
        <p className={classes.details}>
          {active ? (
            <>
              <b>{active.name}</b> {active.items[indexIn(active)].text}
            </>
          ) : (
            <span className={classes.hint}>
              {shown.length < replicas.length
                ? t('history.some', {
                    shown: String(shown.length),
                    total: String(replicas.length),
                  })
                : t('history.hint')}
            </span>
          )}
        </p>
        <span id={`${id}keys`} hidden>
          {t('history.keys')}
        </span>
      </div>
    </div>
  );
}
