import { makeStyles } from '@material-ui/core/styles';
import classNames from 'classnames';
import { ReactNode, useState } from 'react';
import { HeldFor } from '../../components/Age';
import { CopyButton } from '../../components/Copy';
import { EvidenceTable } from '../../components/EvidenceTable';
import { StepTime } from '../../components/StepTime';
import { TextButton } from '../../components/TextButton';
import { ToneIcon } from '../../components/ToneIcon';
import { useAnswerStyles } from '../../components/useAnswerStyles';
import { toneColor, useToneStyles } from '../../components/useToneStyles';
import { useText } from '../../hooks/useText';
import { HeadlineModel } from '../../model/headlineModel';
import { StepModel } from '../../model/step';
import { GuideLinks } from '../manual/GuideLinks';
import { ReasonLink } from '../manual/ReasonLink';

const useNextStepStyles = makeStyles(
  theme => ({
    root: {
      marginTop: theme.spacing(0.5),
      fontSize: '0.875rem',
      lineHeight: 1.5,
      color: toneColor('quiet', theme),
    },
    label: { fontWeight: 600 },
    // Wrap lines, because a keyboard could not scroll this region.
    command: { display: 'block', overflowWrap: 'anywhere' },
  }),
  { name: 'StatefulAppsNextStep' },
);

/**
 * The next step: what the app is waiting for and for how long, or what the user
 * must do.
 */
function NextStep(props: { step: StepModel }) {
  const { step } = props;

  const classes = useNextStepStyles();
  const t = useText();
  return (
    <div className={classes.root}>
      <span className={classes.label}>{t('diagnosis.next')}</span>{' '}
      <GuideLinks text={step.sentence} /> <StepTime step={step} />
      {step.command && (
        <span className={classes.command}>
          <code>{step.command}</code>
          <CopyButton text={step.command} label={t('diagnosis.copyCommand')} />
        </span>
      )}
    </div>
  );
}

const useHeadlineStyles = makeStyles(
  theme => ({
    root: {
      display: 'flex',
      flexWrap: 'wrap',
      overflow: 'hidden',
      borderBottom: `1px solid ${theme.palette.divider}`,
    },
    status: { flex: '1 1 380px', boxShadow: 'inset 4px 0 0 currentColor' },
    aside: {
      flex: '1 1 500px',
      minWidth: 0,
      // The divider is on the left, or on top if the row wraps. The root clips the other one.
      boxShadow: `-1px -1px 0 ${theme.palette.divider}`,
    },
    // A status with a next step takes most of the room.
    wide: { flex: '4 1 520px', '& + $aside': { flex: '1 1 270px' } },
    evidence: {
      flex: '1 1 100%',
      minWidth: 0,
      padding: theme.spacing(0, 2, 1),
    },
    loud: {
      backgroundColor:
        theme.palette.type === 'dark'
          ? 'rgba(255, 176, 168, 0.08)'
          : 'rgba(179, 38, 30, 0.05)',
    },
    quorum: {
      margin: 0,
      fontSize: '0.875rem',
      color: toneColor('quiet', theme),
    },
    actions: {
      display: 'flex',
      flexWrap: 'wrap',
      alignItems: 'center',
      columnGap: theme.spacing(1.5),
      '& > *': { maxWidth: '100%' },
    },
  }),
  { name: 'StatefulAppsHeadline' },
);

/** An app's status message, with expandable evidence. */
export function Headline(props: {
  headline: HeadlineModel;
  since?: string;
  /** The actions and facts of this status. */
  children?: ReactNode;
  /** The second answer, outside the live region of the status. */
  aside?: ReactNode;
}) {
  const { word, tone, reason, sentence, quorum, next, probe, evidence } =
    props.headline;
  const classes = useHeadlineStyles();
  const shared = useAnswerStyles();
  const tones = useToneStyles();
  const t = useText();
  const [isWhyShown, setWhyShown] = useState(false);
  return (
    <div className={classes.root}>
      <section
        aria-label={t('app.isWorking')}
        className={classNames(shared.answer, classes.status, tones[tone], {
          [classes.loud]: tone === 'bad',
          [classes.wide]: tone === 'bad' || next,
        })}
      >
        <ToneIcon tone={tone} className={shared.icon} />
        <div className={shared.text}>
          <div aria-live="polite">
            <div className={shared.top}>
              <span className={classNames(shared.word, tones[tone])}>
                {word}
              </span>{' '}
              {reason && <ReasonLink reason={reason} />}
              {props.since && <HeldFor since={props.since} />}
            </div>
            <p className={shared.sentence}>
              <GuideLinks text={sentence} />
            </p>
            {quorum && <p className={classes.quorum}>{quorum}</p>}
          </div>
          {probe && (
            <p className={shared.sentence}>
              {t('diagnosis.probeOutput', { pod: probe.pod })}{' '}
              <code>{probe.output}</code>
            </p>
          )}
          {next && <NextStep step={next} />}
          <div className={classes.actions}>
            {props.children}
            {evidence.length > 0 && (
              <TextButton
                aria-expanded={isWhyShown}
                onClick={() => setWhyShown(!isWhyShown)}
              >
                {isWhyShown
                  ? t('board.whyHide')
                  : t('board.whyShow', { count: evidence.length })}
              </TextButton>
            )}
          </div>
        </div>
      </section>
      <div className={classes.aside}>{props.aside}</div>
      {isWhyShown && (
        <div className={classes.evidence}>
          <EvidenceTable evidence={evidence} />
        </div>
      )}
    </div>
  );
}
