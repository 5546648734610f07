import { makeStyles } from '@material-ui/core/styles';
import classNames from 'classnames';
import { Collapsible } from '../../components/Collapsible';
import { InlineCode } from '../../components/InlineCode';
import { ToneIcon } from '../../components/ToneIcon';
import { toneColor, useToneStyles } from '../../components/useToneStyles';
import { useText } from '../../hooks/useText';
import { Elapsed } from './Elapsed';
import { StepRunModel } from './model/run';

const MARKER = 22;

const useStyles = makeStyles(
  theme => ({
    root: {
      position: 'relative',
      display: 'flex',
      gap: theme.spacing(1.5),
      paddingBottom: theme.spacing(1),
      fontSize: '0.875rem',
      lineHeight: `${MARKER}px`,
      // The line that connects this step's marker to the next marker.
      '&:not(:last-child)::before': {
        content: '""',
        position: 'absolute',
        top: MARKER,
        bottom: 0,
        left: MARKER / 2 - 1,
        borderLeft: `2px solid ${theme.palette.divider}`,
      },
    },
    marker: { flex: 'none', width: MARKER, height: MARKER },
    number: {
      boxSizing: 'border-box',
      border: '1px solid currentColor',
      borderRadius: '50%',
      fontSize: '0.75rem',
      lineHeight: `${MARKER - 2}px`,
      textAlign: 'center',
    },
    text: {
      minWidth: 0,
      overflowWrap: 'anywhere',
      '& button': { padding: '0 5px', margin: 0, verticalAlign: 'baseline' },
    },
    current: { fontWeight: 600 },
    noReturn: {
      display: 'flex',
      alignItems: 'center',
      gap: 4,
      fontSize: '0.8125rem',
      fontWeight: 600,
    },
    quiet: {
      fontSize: '0.8125rem',
      color: toneColor('quiet', theme),
      fontVariantNumeric: 'tabular-nums',
    },
    notes: {
      margin: 0,
      padding: 0,
      listStyle: 'none',
      fontSize: '0.8125rem',
      color: toneColor('quiet', theme),
    },
  }),
  { name: 'StatefulAppsStepProgress' },
);

interface StepProps {
  step: StepRunModel;
  /** What the repair waits for, if it is at this step. */
  waits?: string;
}

/** What a step has noted, and what it waits for. */
export function StepNotes({ step, waits }: StepProps) {
  const classes = useStyles();
  const t = useText();
  return (
    <>
      {step.notes.length > 0 && (
        <ul className={classes.notes}>
          {step.notes.map(({ key, time, text }) => (
            <li key={key}>
              {time} <InlineCode text={text} />
            </li>
          ))}
        </ul>
      )}
      {step.isRunning && waits && (
        <div>
          <InlineCode text={t('repair.run.waits', { why: waits })} />
        </div>
      )}
    </>
  );
}

/** One step of the vertical stepper. The notes of the current step and of a failed step are open. */
export function StepProgress(props: StepProps) {
  const { step } = props;
  const { number, sentence, tone, word, startedAt, endedAt, notes } = step;
  const classes = useStyles();
  const tones = useToneStyles();
  const t = useText();
  const isWaiting = tone === 'plain';
  const areNotesOpen = step.isRunning || tone === 'bad';
  return (
    <li className={classes.root} aria-current={step.isRunning && 'step'}>
      {isWaiting ? (
        <span
          role="img"
          aria-label={word}
          className={classNames(classes.marker, classes.number, tones.quiet)}
        >
          {number}
        </span>
      ) : (
        <ToneIcon
          tone={tone}
          className={classNames(classes.marker, tones[tone])}
        />
      )}
      <div className={classes.text}>
        {step.isPointOfNoReturn && (
          <div className={classNames(classes.noReturn, tones.warn)}>
            <ToneIcon tone="warn" fontSize="inherit" />
            {t('repair.noReturn')}
          </div>
        )}
        <span
          className={classNames({
            [classes.current]: step.isRunning,
            [tones.quiet]: isWaiting,
          })}
        >
          {sentence}
        </span>{' '}
        {!isWaiting && (
          <span className={classes.quiet}>
            <span className={tones[tone]}>{word}</span>
            {startedAt !== undefined && (
              <>
                , <Elapsed from={startedAt} to={endedAt} />
              </>
            )}
          </span>
        )}
        {areNotesOpen && <StepNotes {...props} />}
        {notes.length > 0 && !areNotesOpen && (
          <Collapsible
            show={t('repair.run.showNotes', { step: number })}
            hide={t('repair.run.hideNotes', { step: number })}
          >
            <StepNotes {...props} />
          </Collapsible>
        )}
      </div>
    </li>
  );
}
