import { MarkdownContent } from '@backstage/core-components';
import LinearProgress from '@material-ui/core/LinearProgress';
import { makeStyles } from '@material-ui/core/styles';
import { RepairRun } from '@stateful-apps/backstage-plugin-common';
import {
  caveatsOfRun,
  describeRun,
  isRestore,
} from '@stateful-apps/backstage-plugin-common/internal';
import { useContext, useState } from 'react';
import useCopyToClipboard from 'react-use/esm/useCopyToClipboard';
import { Collapsible } from '../../components/Collapsible';
import { saveFile } from '../../components/saveFile';
import { TextButton } from '../../components/TextButton';
import { ToneIcon } from '../../components/ToneIcon';
import { UserLink } from '../../components/UserLink';
import { toneColor, useToneStyles } from '../../components/useToneStyles';
import { useText } from '../../hooks/useText';
import { visibleSentence } from '../../model/text';
import { GuideLinks } from '../manual/GuideLinks';
import { Elapsed } from './Elapsed';
import { runModel, splitUndo } from './model/run';
import { NextButtons, OfferButtons } from './OfferButtons';
import { RepairOffers } from './RepairMenu';
import { RestoreFollowUp } from './restore/RestoreOffers';
import { SavedFiles } from './SavedFiles';
import { StepNotes, StepProgress } from './StepProgress';

const useRunReportStyles = makeStyles(
  theme => ({
    root: { marginTop: theme.spacing(1) },
    actions: { display: 'flex', flexWrap: 'wrap', gap: theme.spacing(0, 2) },
    note: { fontSize: '0.8125rem' },
    report: {
      maxWidth: 960,
      overflowWrap: 'anywhere',
      '& h3': { fontSize: '1.125rem' },
      '& h4': { fontSize: '1rem' },
    },
  }),
  { name: 'StatefulAppsRunReport' },
);

/** A repair's report, with buttons to copy and save it. */
function RunReport({ run }: { run: RepairRun }) {
  const classes = useRunReportStyles();
  const t = useText();
  const [{ error, value }, copy] = useCopyToClipboard();
  const report = describeRun(run);
  const fileName = `repair-${run.ref.namespace}-${run.ref.name}-${run.id}.md`;
  return (
    <div className={classes.root}>
      <div className={classes.actions}>
        <TextButton onClick={() => copy(report)}>
          {t('repair.run.copyReport')}
        </TextButton>
        <TextButton onClick={() => saveFile(fileName, report)}>
          {t('repair.run.saveReport')}
        </TextButton>
      </div>
      <div role="status" className={classes.note}>
        {error && t('repair.run.copyFailed')}
        {!error && value === report && t('copy.done')}
      </div>
      <Collapsible
        show={t('repair.run.showReport')}
        hide={t('repair.run.hideReport')}
      >
        <MarkdownContent
          className={classes.report}
          // Shifts the report's headings below the panel's heading.
          content={report.replace(/^(?=#)/gm, '##')}
        />
      </Collapsible>
    </div>
  );
}

const useRunProgressStyles = makeStyles(
  theme => ({
    state: {
      display: 'flex',
      gap: theme.spacing(1),
      margin: theme.spacing(0.5, 0),
      fontSize: '0.9375rem',
      overflowWrap: 'anywhere',
    },
    icon: { fontSize: '1.25rem', flex: 'none', marginTop: 2 },
    caveats: {
      margin: 0,
      paddingLeft: theme.spacing(2.5),
      fontSize: '0.8125rem',
    },
    word: { fontWeight: 700 },
    quiet: {
      overflowWrap: 'anywhere',
      fontSize: '0.8125rem',
      color: toneColor('quiet', theme),
    },
    progress: {
      display: 'flex',
      alignItems: 'center',
      gap: theme.spacing(1.5),
      margin: theme.spacing(1, 0),
      whiteSpace: 'nowrap',
    },
    bar: {
      flex: 1,
      height: 6,
      borderRadius: 3,
      backgroundColor: theme.palette.divider,
      '& > *': { backgroundColor: 'currentColor' },
    },
    steps: { listStyle: 'none', margin: theme.spacing(1.5, 0, 0), padding: 0 },
  }),
  { name: 'StatefulAppsRunProgress' },
);

/**
 * A repair's progress by step. Once it has finished, also its result and
 * report. A success shows only its result and caveats at first.
 */
export function RunProgress(props: {
  run: RepairRun;
  /** Whether the app's status already counts the steps. */
  isCounted?: boolean;
}) {
  const { run, isCounted } = props;
  const classes = useRunProgressStyles();
  const tones = useToneStyles();
  const t = useText();
  const { name, word, tone, why, approved, current, steps } = runModel(run, t);
  const isRunning = run.state === 'running';
  const done = run.steps.filter(({ outcome }) => outcome === 'done').length;
  const progress = t('repair.run.progress', {
    done: String(done),
    steps: String(steps.length),
  });
  const { requests } = useContext(RepairOffers);
  const { caveats, undo } = splitUndo(caveatsOfRun(run), requests);
  const isFolded = tone === 'good';
  const [showsAll, setShowsAll] = useState(false);
  // The board below follows the run, so only steps with a problem take room.
  const shown = steps.filter(
    it => showsAll || !isRunning || ['warn', 'bad'].includes(it.tone),
  );
  // The current step is in the heading or in the list, never in both.
  const heading = showsAll ? undefined : current;
  const sentence =
    heading && !isCounted
      ? t('repair.run.step', {
          step: heading.number,
          steps: String(steps.length),
          sentence: heading.sentence,
        })
      : heading?.sentence;
  const noReturn = steps.find(it => it.isPointOfNoReturn && !it.startedAt);
  // The elapsed time is outside the live region, so that it is not announced every second.
  const summary = (
    <>
      <div className={classes.quiet}>
        <UserLink user={run.approvedBy} within={approved} />
        {' · '}
        <Elapsed
          from={Date.parse(run.approvedAt)}
          to={run.endedAt ? Date.parse(run.endedAt) : undefined}
        />
      </div>
      <div className={classes.progress}>
        <LinearProgress
          variant="determinate"
          value={(100 * done) / Math.max(1, steps.length)}
          aria-label={name}
          aria-valuetext={progress}
          className={`${classes.bar} ${tones[tone]}`}
        />
        {!isCounted && !heading && (
          <span className={classes.quiet} aria-hidden>
            {progress}
          </span>
        )}
      </div>
    </>
  );
  const details = (
    <>
      <ol className={classes.steps}>
        {shown.map(step => (
          <StepProgress key={step.number} step={step} waits={why} />
        ))}
      </ol>
      {noReturn && !shown.includes(noReturn) && (
        <div className={tones.warn}>
          {t('repair.run.noReturnAt', { step: noReturn.number })}
        </div>
      )}
      {isRunning ? (
        <TextButton
          aria-expanded={showsAll}
          onClick={() => setShowsAll(!showsAll)}
        >
          {t(showsAll ? 'repair.run.fewerSteps' : 'repair.run.allSteps')}
        </TextButton>
      ) : (
        <>
          <SavedFiles run={run} />
          <RunReport run={run} />
        </>
      )}
    </>
  );
  return (
    <>
      <div className={classes.state}>
        <ToneIcon tone={tone} className={`${classes.icon} ${tones[tone]}`} />
        <div>
          <span role="status">
            <span className={`${classes.word} ${tones[tone]}`}>{word}.</span>{' '}
            {isRunning ? sentence : <GuideLinks text={why ?? ''} />}
          </span>
          {heading && <StepNotes step={heading} waits={why} />}
          {caveats.length > 0 && (
            <>
              <div className={classes.quiet}>{t('repair.run.caveats')}</div>
              <ul className={classes.caveats}>
                {caveats.map(it => (
                  <li key={it}>
                    <GuideLinks text={visibleSentence(it)} />
                  </li>
                ))}
              </ul>
            </>
          )}
        </div>
      </div>
      {!isFolded && summary}
      <NextButtons
        // The undo of a restore has its own button below.
        requests={isRestore(run.request) ? run.next?.slice(0, 1) : run.next}
        labelOf={it =>
          it.repair === run.request.repair ? t('diagnosis.retry') : undefined
        }
      />
      <OfferButtons
        label={t('backups.restore.undo')}
        matches={it => it === undo}
      />
      {!isRunning && isRestore(run.request) && (
        <RestoreFollowUp run={run} request={run.request} />
      )}
      {isFolded ? (
        <div>
          <Collapsible
            show={t('timeline.openRun')}
            hide={t('repair.run.hideDetails')}
          >
            {summary}
            {details}
          </Collapsible>
        </div>
      ) : (
        details
      )}
    </>
  );
}
