import { makeStyles } from '@material-ui/core/styles';
import { BackupRun } from '@stateful-apps/backstage-plugin-common';
import { useContext } from 'react';
import { Collapsible } from '../../components/Collapsible';
import { SmallTable } from '../../components/SmallTable';
import { toneColor } from '../../components/useToneStyles';
import { ServerClock, useNow } from '../../hooks/useNow';
import { useText } from '../../hooks/useText';
import { formatAge, formatBytes, formatTime } from '../../model/format';
import { visibleSentence } from '../../model/text';
import { longestGapMs } from './model';
import { useBackupStyles } from './useBackupStyles';

const HEIGHT = 44;
/** Keeps the bar of an empty cluster's backup visible. */
const MIN_BAR = 4;
const REDRAW_MS = 10_000;

const useStyles = makeStyles(
  theme => ({
    root: { margin: theme.spacing(2, 0, 1) },
    plot: {
      padding: theme.spacing(0, 1),
      borderBottom: `1px solid ${toneColor('quiet', theme)}`,
    },
    chart: { display: 'block', overflow: 'visible' },
    axis: { display: 'flex', justifyContent: 'space-between' },
    succeeded: { fill: toneColor('good', theme) },
    failed: { stroke: toneColor('bad', theme), strokeWidth: 2.5 },
    running: { fill: 'none', stroke: toneColor('busy', theme), strokeWidth: 2 },
  }),
  { name: 'StatefulAppsBackupRuns' },
);

/** Recent attempts on a time axis. The table has the same values for keyboards and screen readers. */
export function BackupRuns({ runs }: { runs: BackupRun[] }) {
  const classes = useStyles();
  const shared = useBackupStyles();
  const t = useText();
  const ahead = useContext(ServerClock);
  const tick = useNow(now => Math.floor((now + ahead) / REDRAW_MS));
  const times = runs.map(({ startedAt }) => Date.parse(startedAt));
  const start = Math.min(...times);
  const end = Math.max(tick * REDRAW_MS, ...times);
  const largest = Math.max(1, ...runs.map(({ bytes = 0 }) => bytes));
  const summary = [
    t('backups.runs.summary', {
      count: runs.length,
      failed: String(runs.filter(({ state }) => state === 'failed').length),
    }),
    t('backups.runs.gap', { age: formatAge(longestGapMs(runs, end), t) }),
  ].join(' ');
  const cellsOf = (run: BackupRun) => [
    formatTime(run.startedAt),
    t(`backups.trigger.${run.trigger}`),
    run.bytes === undefined ? '' : formatBytes(run.bytes),
    [t(`backups.runs.${run.state}`), run.error && visibleSentence(run.error)]
      .filter(Boolean)
      .join(': '),
  ];
  return (
    <div className={classes.root}>
      <div className={classes.plot}>
        <svg
          role="img"
          aria-label={t('backups.runs.title')}
          className={classes.chart}
          width="100%"
          height={HEIGHT}
        >
          {runs.map((run, at) => (
            <svg
              key={run.id}
              x={`${(100 * (times[at] - start)) / (end - start || 1)}%`}
              y={HEIGHT}
              overflow="visible"
              className={classes[run.state]}
            >
              <title>{cellsOf(run).filter(Boolean).join(', ')}</title>
              <Mark state={run.state} share={(run.bytes ?? 0) / largest} />
            </svg>
          ))}
        </svg>
      </div>
      <div className={`${classes.axis} ${shared.note}`} aria-hidden>
        <span>{formatTime(new Date(start).toISOString())}</span>
        <span>{t('backups.runs.now')}</span>
      </div>
      <p className={shared.note}>
        {summary} {t('backups.runs.legend')}
      </p>
      <Collapsible show={t('backups.runs.show')} hide={t('backups.runs.hide')}>
        <SmallTable
          label={t('backups.runs.title')}
          columns={[
            t('backups.runs.started'),
            t('backups.table.trigger'),
            t('backups.table.size'),
            t('backups.runs.result'),
          ]}
          rows={runs.map(run => ({ key: run.id, cells: cellsOf(run) }))}
        />
      </Collapsible>
    </div>
  );
}

function Mark({ state, share }: { state: BackupRun['state']; share: number }) {
  if (state === 'failed') return <path d="M-5 -13L5 -3M5 -13L-5 -3" />;
  if (state === 'running') return <circle cy={-8} r={5} />;
  const height = Math.max(MIN_BAR, share * HEIGHT);
  return <rect x={-3} y={-height} width={6} height={height} rx={1} />;
}
