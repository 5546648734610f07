import { alpha, makeStyles } from '@material-ui/core/styles';
import {
  AppRef,
  AppView,
  BackupRun,
} from '@stateful-apps/backstage-plugin-common';
import classNames from 'classnames';
import { errorMessage } from '../../api/errors';
import { StatefulAppsApi } from '../../api/StatefulAppsApi';
import { toneColor } from '../../components/useToneStyles';
import { useAppQuery } from '../../hooks/useAppQuery';
import { useNow } from '../../hooks/useNow';
import { useText } from '../../hooks/useText';
import { visibleSentence } from '../../model/text';
import { Day, lastDays } from './daysModel';
import { RestorePoint } from './pointsModel';

const MARKS = { passed: '✓', readable: '○', failed: '!' };

const useStyles = makeStyles(
  theme => ({
    days: { display: 'flex', gap: '0.3%', margin: theme.spacing(1, 0, 0.5) },
    day: {
      flex: 1,
      minWidth: 0,
      height: 20,
      border: `1px solid ${theme.palette.divider}`,
      borderRadius: 3,
      textAlign: 'center',
      font: '700 0.75rem/18px sans-serif',
    },
    none: {},
    expired: { backgroundColor: alpha(toneColor('quiet', theme), 0.25) },
    kept: {
      color: theme.palette.background.paper,
      backgroundColor: toneColor('good', theme),
    },
    failed: {
      color: theme.palette.background.paper,
      backgroundColor: toneColor('bad', theme),
    },
    legend: {
      display: 'flex',
      flexWrap: 'wrap',
      columnGap: theme.spacing(2),
      fontSize: '0.75rem',
      color: toneColor('quiet', theme),
      '& $day': { display: 'inline-block', width: 10, height: 10 },
      '& > :first-child': { marginRight: 'auto' },
      '& > :last-child': { marginLeft: 'auto' },
    },
  }),
  { name: 'StatefulAppsDayStrip' },
);

const loadRuns = (api: StatefulAppsApi, app: AppRef) =>
  api.getTimeline(app, { limit: 1 });
const loadTests = async (api: StatefulAppsApi, app: AppRef) =>
  api.restoreTests?.list(app, { limit: 100 });

const dateOf = ({ date }: Day) =>
  date.toLocaleDateString(undefined, { day: 'numeric', month: 'short' });

/** The last 30 days. A day without a record is empty. */
export function DayStrip(props: {
  view: AppView;
  points: RestorePoint[];
  /** Consul's attempts, which include the manual ones. */
  runs?: BackupRun[];
}) {
  const { view, points } = props;
  const { code, newestAt, test } = view.protection ?? {};
  const classes = useStyles();
  const t = useText();
  useNow(now => new Date(now).getDate());
  const timeline = useAppQuery(view.ref, `${code} ${newestAt}`, loadRuns);
  const tested = useAppQuery(view.ref, test?.last?.id ?? '', loadTests);
  const error = timeline.error ?? tested.error;
  const runs = [
    ...(timeline.value?.scheduledRuns ?? []),
    ...(props.runs ?? []),
  ];
  const tests = tested.value?.items.map(it => it.test) ?? [];
  const days = lastDays({ points, runs, tests }, new Date());
  const describe = (day: Day) =>
    `${dateOf(day)}: ${[day.copy, day.mark]
      .flatMap(it => (it ? t(`protection.days.${it}`) : []))
      .join(', ')}`;
  const recorded = days.filter(it => it.copy !== 'none' || it.mark);
  if (recorded.length === 0 && !error) return null;
  return (
    <>
      <div
        role="img"
        aria-label={[
          t('protection.days.label'),
          ...recorded.map(describe),
        ].join('. ')}
        className={classes.days}
      >
        {days.map(day => (
          <span
            key={day.date.toDateString()}
            title={describe(day)}
            className={classNames(
              classes.day,
              classes[day.mark === 'failed' ? 'failed' : day.copy],
            )}
          >
            {day.mark && MARKS[day.mark]}
          </span>
        ))}
      </div>
      <div className={classes.legend} aria-hidden>
        <span>{dateOf(days[0])}</span>
        {(['kept', 'expired', 'none'] as const).map(it => (
          <span key={it}>
            <span className={classNames(classes.day, classes[it])} />{' '}
            {t(`protection.days.${it}`)}
          </span>
        ))}
        {[...new Set(days.flatMap(it => it.mark ?? []))].map(it => (
          <span key={it}>
            {MARKS[it]} {t(`protection.days.${it}`)}
          </span>
        ))}
        <span>{t('protection.days.last')}</span>
      </div>
      {error && (
        <div className={classes.legend}>
          {t('protection.days.incomplete', {
            message: visibleSentence(errorMessage(error)),
          })}
        </div>
      )}
    </>
  );
}
