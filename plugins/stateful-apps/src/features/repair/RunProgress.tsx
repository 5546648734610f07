import { MarkdownContent } from '@backstage/core-components';
import LinearProgress from '@material-ui/core/LinearProgress';
import { makeStyles } from '@material-ui/core/styles';
import { RepairRun } from '@stateful-apps/backstage-plugin-common';
import { describeRun } from '@stateful-apps/backstage-plugin-common/internal';
import useCopyToClipboard from 'react-use/esm/useCopyToClipboard';
import { Collapsible } from '../../components/Collapsible';
import { saveFile } from '../../components/saveFile';
import { TextButton } from '../../components/TextButton';
import { ToneIcon } from '../../components/ToneIcon';
import { toneColor, useToneStyles } from '../../components/useToneStyles';
import { useText } from '../../hooks/useText';
import { RestoreFollowUp } from '../backups/RestoreOffers';
import { GuideLinks } from '../manual/GuideLinks';
import { Elapsed } from './Elapsed';
import { runModel } from './model/run';
import { NextButtons } from './OfferButtons';
import { SavedFiles } from './SavedFiles';
import { StepProgress } from './StepProgress';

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
    word: { fontWeight: 700 },
    quiet: { fontSize: '0.8125rem', color: toneColor('quiet', theme) },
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
 * report.
 */
export function RunProgress({ run }: { run: RepairRun }) {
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
  return (
    <>
      <div className={classes.state}>
        <ToneIcon tone={tone} className={`${classes.icon} ${tones[tone]}`} />
        <div>
          {/* The elapsed time is outside the live region, so that it is not announced every second. */}
          <span role="status">
            <span className={`${classes.word} ${tones[tone]}`}>{word}.</span>{' '}
            {isRunning ? current : <GuideLinks text={why ?? ''} />}
          </span>{' '}
          <span className={classes.quiet}>
            <Elapsed
              from={Date.parse(run.approvedAt)}
              to={run.endedAt ? Date.parse(run.endedAt) : undefined}
            />
          </span>
          <div className={classes.quiet}>{approved}</div>
        </div>
      </div>
      <div className={classes.progress}>
        <LinearProgress
          variant="determinate"
          value={(100 * done) / Math.max(1, steps.length)}
          aria-label={name}
          aria-valuetext={progress}
          className={`${classes.bar} ${tones[tone]}`}
        />
        <span className={classes.quiet} aria-hidden>
          {progress}
        </span>
      </div>
      <NextButtons
        // The undo of a restore has its own button below.
        requests={
          run.request.repair === 'restore' ? run.next?.slice(0, 1) : run.next
        }
        labelOf={it =>
          it.repair === run.request.repair ? t('diagnosis.retry') : undefined
        }
      />
      {!isRunning && run.request.repair === 'restore' && (
        <RestoreFollowUp run={run} request={run.request} />
      )}
      <ol className={classes.steps}>
        {steps.map(step => (
          <StepProgress key={step.number} step={step} waits={why} />
        ))}
      </ol>
      {!isRunning && (
        <>
          <SavedFiles run={run} />
          <RunReport run={run} />
        </>
      )}
    </>
  );
}
