import { Link } from '@backstage/core-components';
import { makeStyles } from '@material-ui/core/styles';
import { AppRef } from '@stateful-apps/backstage-plugin-common';
import classNames from 'classnames';
import { memo, ReactNode } from 'react';
import useSet from 'react-use/esm/useSet';
import { DataTable } from '../../components/DataTable';
import { FactLine } from '../../components/FactLine';
import { TextButton } from '../../components/TextButton';
import { ToneIcon } from '../../components/ToneIcon';
import { useFactNavigation } from '../../components/useFactNavigation';
import { toneColor, useToneStyles } from '../../components/useToneStyles';
import { useText } from '../../hooks/useText';
import { useOpenRepair } from '../repair/useOpenRepair';
import { TimelineModel, TimelineRowModel } from './model';

/** In pixels. */
const LANE_WIDTH = 12;
const RADIUS = 4;

const useLanesStyles = makeStyles(
  theme => ({
    root: {
      display: 'inline-block',
      height: 1,
      marginRight: theme.spacing(1),
      // The label beside the lanes has the same information and needs less
      // room.
      [theme.breakpoints.down('sm')]: { display: 'none' },
    },
    lanes: { position: 'absolute', top: 0, height: '100%' },
    line: { stroke: theme.palette.divider, strokeWidth: 1 },
    dot: { fill: toneColor('busy', theme) },
  }),
  { name: 'StatefulAppsLanes' },
);

/**
 * One row's slice of the lanes, with a dot on the entry's lane. The label
 * beside it has the same information.
 */
function Lanes(props: { count: number; dot?: number }) {
  const { count, dot } = props;
  const classes = useLanesStyles();
  const width = count * LANE_WIDTH;
  const middle = (lane: number) => (lane + 0.5) * LANE_WIDTH;
  return (
    <span className={classes.root} style={{ width }} aria-hidden>
      <svg className={classes.lanes} width={width}>
        {Array.from({ length: count }, (_, lane) => (
          <line
            key={lane}
            className={classes.line}
            x1={middle(lane)}
            x2={middle(lane)}
            y1="0"
            y2="100%"
          />
        ))}
        {dot !== undefined && (
          <circle className={classes.dot} cx={middle(dot)} cy="14" r={RADIUS} />
        )}
      </svg>
    </span>
  );
}

const useTimelineRowStyles = makeStyles(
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
    link: { display: 'inline-block', lineHeight: '24px' },
    what: { minWidth: 180 },
  }),
  { name: 'StatefulAppsTimelineRow' },
);

/** One entry of a timeline. */
const TimelineRow = memo(
  (props: {
    row: TimelineRowModel;
    lanes: number;
    link?: string;
    fold?: ReactNode;
  }) => {
    const { time, at, state, lane, about, what } = props.row;
    const { lanes, link } = props;
    const t = useText();
    const classes = useTimelineRowStyles();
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
          {link && (
            <Link to={link} className={classes.link}>
              {t('timeline.openRun')}
            </Link>
          )}
          {props.fold && <> {props.fold}</>}
        </td>
      </tr>
    );
  },
);

TimelineRow.displayName = 'TimelineRow';

/**
 * The entries, newest first, with the status as a band and one lane per
 * subject.
 */
export function TimelineTable(props: { app: AppRef; timeline: TimelineModel }) {
  const { app, timeline } = props;
  const { linkTo } = useOpenRepair(app);
  const [unfolded, { toggle }] = useSet(new Set<string>());
  const t = useText();
  const navigation = useFactNavigation();
  return (
    <DataTable
      {...navigation}
      aria-label={t('timeline.title')}
      columns={(['when', 'state', 'lane', 'what'] as const).map(it =>
        t(`timeline.${it}`),
      )}
    >
      {timeline.rows
        .filter(({ within }) => !within || unfolded.has(within))
        .map(({ key, ...row }) => (
          <TimelineRow
            key={key}
            row={{ key, ...row }}
            lanes={timeline.lanes}
            fold={
              row.folds && (
                <TextButton
                  aria-expanded={unfolded.has(key)}
                  onClick={() => toggle(key)}
                >
                  {t(unfolded.has(key) ? 'timeline.fold' : 'timeline.unfold', {
                    total: String(row.folds),
                  })}
                </TextButton>
              )
            }
            link={row.run && linkTo({ id: row.run })}
          />
        ))}
    </DataTable>
  );
}
