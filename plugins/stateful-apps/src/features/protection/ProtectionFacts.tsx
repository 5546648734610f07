import { makeStyles } from '@material-ui/core/styles';
import {
  Protection,
  ProtectionSchedule,
} from '@stateful-apps/backstage-plugin-common';
import { ReactNode, useContext } from 'react';
import { toneColor } from '../../components/useToneStyles';
import { ServerClock, useNow } from '../../hooks/useNow';
import { useText } from '../../hooks/useText';
import { formatAge, formatTime } from '../../model/format';
import { visibleText } from '../../model/text';
import { Translate } from '../../translations/Translate';
import { TestState } from './TestState';

const useStyles = makeStyles(
  theme => ({
    list: {
      display: 'flex',
      flexWrap: 'wrap',
      flexBasis: '100%',
      columnGap: theme.spacing(3),
      margin: theme.spacing(0.5, 0),
      '& dt': { display: 'inline', color: toneColor('quiet', theme) },
      '& dd': { display: 'inline', margin: 0 },
    },
    when: { whiteSpace: 'nowrap' },
    cell: { color: toneColor('quiet', theme) },
  }),
  { name: 'StatefulAppsProtectionFacts' },
);

/** Rounding down would understate the loss, so up to a week the unit is the largest that is exact. */
function formatInterval(seconds: number, t: Translate): string {
  const minutes = Math.ceil(seconds / 60);
  const hours = minutes / 60;
  if (hours > 7 * 24 || (hours > 24 && hours % 24 === 0))
    return t('age.days', { value: String(Math.ceil(hours / 24)) });
  if (minutes % 60 !== 0) return t('age.minutes', { value: String(minutes) });
  return t('age.hours', { value: String(hours) });
}

/** A backend timestamp, described by the milliseconds until it, and kept up to date. */
function RelativeTime(props: {
  instant: string;
  describe: (leftMs: number) => string;
}) {
  const { instant, describe } = props;
  const ahead = useContext(ServerClock);
  const text = useNow(now => describe(Date.parse(instant) - now - ahead));
  return (
    <time dateTime={instant} title={formatTime(instant)}>
      {text}
    </time>
  );
}

export function ago(instant: string, t: Translate): ReactNode {
  const describe = (ms: number) => t('age.ago', { age: formatAge(-ms, t) });
  return <RelativeTime instant={instant} describe={describe} />;
}

function nextRun({ nextAt, isRunning }: ProtectionSchedule, t: Translate) {
  if (isRunning) return t('fleet.protection.running');
  const describe = (ms: number) =>
    ms > 0
      ? t('fleet.protection.startsIn', { age: formatAge(ms, t) })
      : t('fleet.protection.due');
  return nextAt && <RelativeTime instant={nextAt} describe={describe} />;
}

/** How much data could be lost. */
export function ProtectionFacts({ protection }: { protection: Protection }) {
  const { schedule, newestAt } = protection;
  const classes = useStyles();
  const t = useText();
  const facts = {
    schedule: schedule && (
      <>
        <code>{visibleText(schedule.text)}</code>
        {schedule.tool && ` (${visibleText(schedule.tool)})`}
      </>
    ),
    interval: schedule && formatInterval(schedule.intervalSeconds, t),
    next: schedule && nextRun(schedule, t),
    newest: newestAt ? ago(newestAt, t) : t('fleet.protection.noCopy'),
  };
  return (
    <dl className={classes.list}>
      {(Object.keys(facts) as Array<keyof typeof facts>)
        .filter(name => facts[name])
        .map(name => (
          <div key={name}>
            <dt>{t(`fleet.protection.facts.${name}`)}</dt>{' '}
            <dd>{facts[name]}</dd>
          </div>
        ))}
    </dl>
  );
}

/** The same in a table's cell, with the restore test's result. */
export function ShortProtectionFacts(props: {
  protection: Protection;
  isOutdated?: boolean;
}) {
  const { schedule, newestAt, test } = props.protection;
  const classes = useStyles();
  const t = useText();
  const next = schedule && nextRun(schedule, t);
  return (
    <div className={classes.cell}>
      {newestAt && (
        <div>
          {t('fleet.protection.newest')} {ago(newestAt, t)}
        </div>
      )}
      {schedule && (
        <div title={visibleText(schedule.text)}>
          {t('fleet.protection.every', {
            interval: formatInterval(schedule.intervalSeconds, t),
          })}
          {next && (
            <>
              {' '}
              · {t('fleet.protection.next')} {next}
            </>
          )}
        </div>
      )}
      {(test || newestAt) && (
        <div title={test && visibleText(test.reason)}>
          <TestState
            isLabeled
            result={test?.state ?? 'never'}
            isOutdated={props.isOutdated}
          />
          {test?.testedAt && (
            <>
              {' '}
              <span className={classes.when}>({ago(test.testedAt, t)})</span>
            </>
          )}
        </div>
      )}
    </div>
  );
}
