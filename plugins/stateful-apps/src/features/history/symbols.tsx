import { makeStyles, useTheme } from '@material-ui/core/styles';
import {
  HEALTH_STATES,
  HealthState,
  TrendEvent,
} from '@stateful-apps/backstage-plugin-common';
import { ReactNode } from 'react';
import { toneColor } from '../../components/useToneStyles';
import { useText } from '../../hooks/useText';
import { Checked, stateAppearance } from '../../model/appearance';

/** Each state has its own texture, so that colour is not needed to tell them apart. */
const TEXTURES = {
  healthy: { tone: 'good', opacity: 0.4, path: undefined },
  healing: { tone: 'busy', opacity: 0.25, path: 'M-1 1l2-2M0 6l6-6M5 7l2-2' },
  unknown: { tone: 'unknown', opacity: 0.2, path: 'M2.2 3h1.6' },
  'needs-person': { tone: 'bad', opacity: 0.55, path: 'M0 0l6 6M0 6l6-6' },
} as const;

const MARKS = {
  replacement: { key: 'replacement', tone: 'warn', path: 'M0-6l6 6-6 6-6-6z' },
  repair: { key: 'repair', tone: 'busy', path: 'M0-6l6.5 11h-13z' },
  backup: { key: 'backup', tone: 'good', path: 'M-2-5h4v10h-4z' },
  'backup-failed': {
    key: 'backupFailed',
    tone: 'bad',
    path: 'M-4-6l4 4 4-4 2 2-4 4 4 4-2 2-4-4-4 4-2-2 4-4-4-4z',
  },
} as const;

const useStyles = makeStyles(
  theme => ({
    legend: {
      display: 'flex',
      flexWrap: 'wrap',
      gap: theme.spacing(0.25, 2),
      margin: theme.spacing(1, 0, 0),
      padding: 0,
      listStyle: 'none',
      fontSize: '0.75rem',
      color: toneColor('quiet', theme),
      '& > li > svg': {
        marginRight: 4,
        verticalAlign: -2,
        overflow: 'visible',
      },
    },
  }),
  { name: 'StatefulAppsHistoryLegend' },
);

/** Defines the fills that `Band` refers to by `id`. */
export function Textures({ id, checked }: { id: string; checked: Checked }) {
  const t = useText();
  const theme = useTheme();
  return (
    <svg width={0} height={0} style={{ position: 'absolute' }} aria-hidden>
      {HEALTH_STATES.map(state => {
        const { opacity, path } = TEXTURES[state];
        const { tone } = stateAppearance(state, t, checked);
        const color = toneColor(tone, theme);
        return (
          <pattern
            key={state}
            id={`${id}${state}`}
            width={6}
            height={6}
            patternUnits="userSpaceOnUse"
          >
            <rect width={6} height={6} fill={color} opacity={opacity} />
            {path && <path d={path} stroke={color} strokeWidth={1.5} />}
          </pattern>
        );
      })}
    </svg>
  );
}

/** A period in one state, from `left` to `right` in percent. Without a state it is a dotted line. */
export function Band(props: {
  textures: string;
  left: number;
  right: number;
  state?: HealthState;
  isLeader?: boolean;
}) {
  const { textures, left, right, state, isLeader } = props;
  const theme = useTheme();
  const [x, width] = [`${left}%`, `${right - left}%`];
  if (!state) {
    return (
      <line
        x1={x}
        x2={`${right}%`}
        y1="50%"
        y2="50%"
        stroke={toneColor('quiet', theme)}
        strokeDasharray="1 4"
      />
    );
  }
  return (
    <>
      <rect
        x={x}
        width={width}
        height="100%"
        fill={`url(#${textures}${state})`}
      />
      {/* Keeps a problem of a few seconds visible in a range of days. */}
      {state !== 'healthy' && (
        <rect
          x={x}
          width={2}
          height="100%"
          fill={toneColor(TEXTURES[state].tone, theme)}
        />
      )}
      {isLeader && (
        <rect
          x={x}
          width={width}
          height={4}
          fill={theme.palette.text.primary}
        />
      )}
    </>
  );
}

/** The symbol of an event, centred at `at` percent. */
export function Mark({ type, at }: { type: TrendEvent['type']; at: number }) {
  const theme = useTheme();
  const { tone, path } = MARKS[type];
  return (
    <svg x={`${at}%`} y="50%" overflow="visible">
      <path
        d={path}
        fill={toneColor(tone, theme)}
        stroke={theme.palette.background.paper}
      />
    </svg>
  );
}

/** Explains the states, and the symbols that the lanes contain. */
export function Legend(props: {
  textures: string;
  checked: Checked;
  hasLeader: boolean;
  events: ReadonlySet<TrendEvent['type']>;
}) {
  const classes = useStyles();
  const t = useText();
  const band = { textures: props.textures, left: 0, right: 100 };
  const entry = (label: string, symbol: ReactNode) => (
    <li key={label}>
      <svg width={18} height={12} aria-hidden>
        {symbol}
      </svg>
      {label}
    </li>
  );
  return (
    <ul className={classes.legend} aria-label={t('history.legend')}>
      {HEALTH_STATES.map(state =>
        entry(
          stateAppearance(state, t, props.checked).word,
          <Band {...band} state={state} />,
        ),
      )}
      {entry(t('history.notObserved'), <Band {...band} />)}
      {props.hasLeader &&
        entry(t('history.leader'), <Band {...band} state="healthy" isLeader />)}
      {[...props.events]
        .sort()
        .map(type =>
          entry(
            t(`history.event.${MARKS[type].key}`),
            <Mark type={type} at={50} />,
          ),
        )}
    </ul>
  );
}
