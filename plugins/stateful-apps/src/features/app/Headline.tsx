import Button from '@material-ui/core/Button';
import { makeStyles } from '@material-ui/core/styles';
import classNames from 'classnames';
import { ReactNode, useState } from 'react';
import { HeldFor } from '../../components/Age';
import { CopyButton } from '../../components/Copy';
import { EvidenceTable } from '../../components/EvidenceTable';
import { StepTime } from '../../components/StepTime';
import { ToneIcon } from '../../components/ToneIcon';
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
      boxShadow: 'inset 4px 0 0 currentColor',
    },
    main: {
      flex: '999 1 520px',
      display: 'flex',
      gap: theme.spacing(1.5),
      minWidth: 0,
      padding: theme.spacing(1.5, 2, 1),
    },
    aside: {
      flex: '1 1 420px',
      minWidth: 0,
      // The divider is on the left, or on top if the row wraps. The root clips the other one.
      boxShadow: `-1px -1px 0 ${theme.palette.divider}`,
    },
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
    icon: { fontSize: '1.75rem', flex: 'none' },
    text: { color: theme.palette.text.primary, minWidth: 0, flex: 1 },
    top: {
      display: 'flex',
      flexWrap: 'wrap',
      alignItems: 'center',
      gap: theme.spacing(0, 1.5),
      minHeight: 28,
    },
    sentence: {
      margin: 0,
      fontSize: '0.9375rem',
      lineHeight: 1.45,
      overflowWrap: 'anywhere',
    },
    word: { fontSize: '1.125rem', fontWeight: 700 },
    quorum: {
      margin: 0,
      fontSize: '0.875rem',
      color: toneColor('quiet', theme),
    },
    why: { marginLeft: -5, textTransform: 'none', fontWeight: 400 },
  }),
  { name: 'StatefulAppsHeadline' },
);

/** An app's status message, with expandable evidence. */
export function Headline(props: {
  headline: HeadlineModel;
  since?: string;
  /** Actions for this status. */
  children?: ReactNode;
  /** Shown beside the status message, outside its live region. */
  aside?: ReactNode;
}) {
  const { word, tone, reason, sentence, quorum, next, probe, evidence } =
    props.headline;
  const classes = useHeadlineStyles();
  const tones = useToneStyles();
  const t = useText();
  const [isWhyShown, setWhyShown] = useState(false);
  return (
    <div
      className={classNames(classes.root, tones[tone], {
        [classes.loud]: tone === 'bad',
      })}
    >
      <div className={classes.main}>
        <ToneIcon tone={tone} className={classes.icon} />
        <div className={classes.text}>
          <div aria-live="polite">
            <div className={classes.top}>
              <span className={classNames(classes.word, tones[tone])}>
                {word}
              </span>{' '}
              {reason && <ReasonLink reason={reason} />}
              {props.since && <HeldFor since={props.since} />}
            </div>
            <p className={classes.sentence}>
              <GuideLinks text={sentence} />
            </p>
            {quorum && <p className={classes.quorum}>{quorum}</p>}
          </div>
          {probe && (
            <p className={classes.sentence}>
              {t('diagnosis.probeOutput', { pod: probe.pod })}{' '}
              <code>{probe.output}</code>
            </p>
          )}
          {next && <NextStep step={next} />}
          {props.children}
          {evidence.length > 0 && (
            <Button
              size="small"
              color="primary"
              className={classes.why}
              aria-expanded={isWhyShown}
              onClick={() => setWhyShown(!isWhyShown)}
            >
              {isWhyShown
                ? t('board.whyHide')
                : t('board.whyShow', { count: evidence.length })}
            </Button>
          )}
        </div>
      </div>
      <div className={classes.aside}>{props.aside}</div>
      {isWhyShown && (
        <div className={classes.evidence}>
          <EvidenceTable evidence={evidence} />
        </div>
      )}
    </div>
  );
}
