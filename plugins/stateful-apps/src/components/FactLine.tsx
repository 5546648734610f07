import { makeStyles } from '@material-ui/core/styles';
import Tooltip from '@material-ui/core/Tooltip';
import StarIcon from '@material-ui/icons/Star';
import classNames from 'classnames';
import { memo, ReactElement } from 'react';
import { useText } from '../hooks/useText';
import { Fact } from '../model/Fact';
import { formatTime } from '../model/format';
import { Age } from './Age';
import { ChangingText } from './ChangingText';
import { Gauge } from './Gauge';
import { LiteralText } from './LiteralText';
import { ToneIcon } from './ToneIcon';
import { toneColor, useToneStyles } from './useToneStyles';

const useSourceTooltipStyles = makeStyles(
  theme => ({
    tooltip: {
      maxWidth: 440,
      padding: theme.spacing(1, 1.5),
      fontSize: '0.75rem',
      fontWeight: 400,
      lineHeight: 1.5,
      color: '#ffffff',
      backgroundColor: '#262626',
      border: '1px solid #6b6b6b',
    },
    detail: { marginBottom: theme.spacing(0.75), overflowWrap: 'anywhere' },
    sources: { margin: 0, padding: 0, listStyle: 'none' },
    field: { fontFamily: 'monospace', overflowWrap: 'anywhere' },
  }),
  { name: 'StatefulAppsSource' },
);

/** Shows on hover and on focus where and when a value was read. */
function SourceTooltip(props: {
  fact: Fact;
  /** The time of the view, for sources without a timestamp. */
  asOf: string;
  children: ReactElement;
}) {
  const { asOf } = props;
  const { detail, sources } = props.fact;
  const classes = useSourceTooltipStyles();
  const t = useText();
  const times = new Set(
    sources.map(({ at = asOf }) => formatTime(at, { seconds: true })),
  );
  // A status can have several values from one field.
  const fields = new Map(sources.map(it => [`${it.object}/${it.field}`, it]));
  return (
    <Tooltip
      placement="bottom-start"
      enterDelay={400}
      enterNextDelay={200}
      classes={{ tooltip: classes.tooltip }}
      title={
        <>
          {detail && <div className={classes.detail}>{detail}</div>}
          <ul className={classes.sources}>
            {[...fields].map(([key, { object, field }]) => (
              <li key={key}>
                {object} <span className={classes.field}>{field}</span>
              </li>
            ))}
          </ul>
          {t('board.readAt', { time: [...times].join(', ') })}
        </>
      }
    >
      {props.children}
    </Tooltip>
  );
}

const useFactLineStyles = makeStyles(
  theme => ({
    line: {
      display: 'flex',
      alignItems: 'flex-start',
      gap: 6,
      borderRadius: 2,
      fontSize: '0.875rem',
      lineHeight: 1.45,
      overflowWrap: 'anywhere',
      '&:focus-visible': {
        outline: `2px solid ${theme.palette.primary.main}`,
        outlineOffset: 1,
      },
    },
    leader: {
      width: 'fit-content',
      padding: '0 10px 0 6px',
      borderRadius: 12,
      fontWeight: 600,
      color: theme.palette.background.paper,
      backgroundColor: toneColor('busy', theme),
    },
    quiet: { fontSize: '0.8125rem' },
    literal: { fontFamily: 'monospace', fontSize: '0.8125rem' },
    icon: { fontSize: '1rem', flex: 'none', marginTop: 2 },
    since: { whiteSpace: 'nowrap' },
  }),
  { name: 'StatefulAppsFact' },
);

/** One value, with its icon, age and source. */
export const FactLine = memo((props: { fact: Fact; asOf: string }) => {
  const { fact, asOf } = props;
  const classes = useFactLineStyles();
  const tones = useToneStyles();
  return (
    <SourceTooltip fact={fact} asOf={asOf}>
      <div
        data-fact
        tabIndex={-1}
        className={classNames(
          classes.line,
          fact.isLeader ? classes.leader : tones[fact.tone],
          {
            [classes.quiet]: fact.tone === 'quiet',
            [classes.literal]: fact.literal,
          },
        )}
      >
        {fact.isLeader ? (
          <StarIcon className={classes.icon} />
        ) : (
          <ToneIcon tone={fact.tone} className={classes.icon} />
        )}
        <span>
          <FactText fact={fact} />
          {fact.since && (
            <span className={classes.since}>
              {' · '}
              <Age instant={fact.since} />
            </span>
          )}
          {fact.gauge && (
            <>
              {' '}
              <Gauge {...fact.gauge} />
            </>
          )}
        </span>
      </div>
    </SourceTooltip>
  );
});

FactLine.displayName = 'FactLine';

function FactText(props: { fact: Fact }) {
  const { text, literal, restless } = props.fact;
  if (!restless) return <ChangingText text={text} literal={literal} />;
  return literal ? <LiteralText text={text} /> : <>{text}</>;
}

/** The values of one cell. */
export function FactList(props: { facts: Fact[] | undefined; asOf: string }) {
  return (
    <>
      {props.facts?.map(fact => (
        <FactLine key={fact.key} fact={fact} asOf={props.asOf} />
      ))}
    </>
  );
}
