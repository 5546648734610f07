import { makeStyles } from '@material-ui/core/styles';
import { RepairRun } from '@stateful-apps/backstage-plugin-common';
import { RestoreFollowUp } from '../../features/backups/RestoreOffers';
import { useText } from '../../hooks/useText';
import { runModel } from '../../viewModel/runModel';
import { ToneIcon } from '../ToneIcon';
import { toneColor, useToneStyles } from '../useToneStyles';
import { Elapsed } from './Elapsed';
import { RunReport } from './RunReport';
import { SavedFiles } from './SavedFiles';
import { StepProgress } from './StepProgress';

const useStyles = makeStyles(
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
    steps: {
      listStyle: 'none',
      margin: theme.spacing(1, 0),
      padding: 0,
      // Two columns leave the board in sight, which changes meanwhile.
      [theme.breakpoints.up('lg')]: {
        display: 'grid',
        gridAutoFlow: 'column',
        gridTemplateColumns: 'repeat(2, minmax(0, 1fr))',
        gap: theme.spacing(0, 3),
      },
    },
  }),
  { name: 'StatefulAppsRunProgress' },
);

/** How far a repair is, step by step; once it is over, how it ended and its report. */
export function RunProgress({ run }: { run: RepairRun }) {
  const classes = useStyles();
  const tones = useToneStyles();
  const t = useText();
  const { name, word, tone, why, approved, current, steps } = runModel(run, t);
  const isRunning = run.state === 'running';
  return (
    <>
      <div className={classes.state}>
        <ToneIcon tone={tone} className={`${classes.icon} ${tones[tone]}`} />
        <div>
          {/* Read out once a step, not each second. */}
          <span role="status">
            {name}:{' '}
            <span className={`${classes.word} ${tones[tone]}`}>{word}.</span>{' '}
            {isRunning ? current : why}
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
      {!isRunning && run.request.repair === 'restore' && (
        <RestoreFollowUp run={run} request={run.request} />
      )}
      <ol
        className={classes.steps}
        style={{
          gridTemplateRows: `repeat(${Math.ceil(steps.length / 2)}, auto)`,
        }}
      >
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
