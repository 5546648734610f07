import { makeStyles } from '@material-ui/core/styles';
import {
  AdviceSource,
  AppRef,
  LOSS_KINDS,
  Protection,
  ProtectionState,
} from '@stateful-apps/backstage-plugin-common';
import classNames from 'classnames';
import { ToneIcon } from '../../components/ToneIcon';
import { toneColor, useToneStyles } from '../../components/useToneStyles';
import { useText } from '../../hooks/useText';
import { lastKnown, Tone } from '../../model/appearance';
import { visibleSentence } from '../../model/text';
import { SetSchedule } from '../backups/SetSchedule';
import { GuideLinks } from '../manual/GuideLinks';
import { ProtectionFacts, ShortProtectionFacts } from './ProtectionFacts';
import { SurvivalTable } from './SurvivalTable';
import { TestLine } from './TestLine';
import { TestState } from './TestState';
import { ToolRestores } from './ToolRestores';

/** The states that the filter Not protected selects. */
export const NOT_PROTECTED: readonly ProtectionState[] = [
  'failing',
  'unprotected',
  'local',
  'unknown',
];

const TONES: Record<ProtectionState, Tone> = {
  failing: 'bad',
  unprotected: 'warn',
  local: 'warn',
  unknown: 'unknown',
  protected: 'good',
  'no-data': 'plain',
};

const useStyles = makeStyles(
  theme => ({
    line: {
      display: 'flex',
      flexWrap: 'wrap',
      alignItems: 'center',
      columnGap: theme.spacing(1.5),
      padding: theme.spacing(1, 2),
      fontSize: '0.875rem',
      overflowWrap: 'anywhere',
    },
    tool: { flexBasis: '100%' },
    cell: { fontSize: '0.8125rem', overflowWrap: 'anywhere' },
    state: { display: 'flex', alignItems: 'center', gap: 4, fontWeight: 600 },
    icon: { fontSize: '1rem', flex: 'none' },
    age: { color: toneColor('quiet', theme) },
  }),
  { name: 'StatefulAppsProtection' },
);

/** What only the app's tab shows. A failing tool is listed even if another copy protects the app. */
function Details(props: {
  app: AppRef;
  protection: Protection;
  isOutdated?: boolean;
}) {
  const { protection, isOutdated } = props;
  const { cluster, namespace, name } = props.app;
  const { state, reason, tools = [], restores, volumes, test } = protection;
  const classes = useStyles();
  const tones = useToneStyles();
  const failures = new Set(
    tools.flatMap(it => (it.state === 'failing' && it.reason) || []),
  );
  return (
    <>
      {[...failures]
        .filter(it => !reason.includes(it))
        .map(it => (
          <div key={it} className={classNames(classes.tool, tones.bad)}>
            {visibleSentence(it)}
          </div>
        ))}
      <ToolRestores cluster={cluster} restores={restores} />
      {state !== 'no-data' && <ProtectionFacts protection={protection} />}
      {test && (
        <TestLine
          app={{ cluster, namespace, name }}
          status={test}
          said={reason}
          isOutdated={isOutdated}
        />
      )}
      {!test && protection.newestAt && state !== 'no-data' && (
        <TestState isLabeled result="never" className={classes.tool} />
      )}
      {volumes && <SurvivalTable volumes={volumes} />}
    </>
  );
}

/** Whether an app is protected, why, and the button that sets a schedule. */
export function ProtectionLine(props: {
  app: AppRef & { source?: AdviceSource };
  protection?: Protection;
  /** In a table's cell, only the reason's first sentence is shown. */
  isCell?: boolean;
  isOutdated?: boolean;
}) {
  const { app, protection, isCell } = props;
  const classes = useStyles();
  const tones = useToneStyles();
  const t = useText();
  if (!protection) return null;
  const { state, newestAt, survives, isStated } = protection;
  const schedule = protection.schedule?.tool ? undefined : protection.schedule;
  const firstLoss = LOSS_KINDS.find(it => survives?.[it] === 'no');
  const reason = visibleSentence(protection.reason);
  const current = isStated
    ? { word: t('fleet.protection.stated'), tone: TONES['no-data'] }
    : { word: t(`fleet.protection.${state}`), tone: TONES[state] };
  const { word, tone } = props.isOutdated ? lastKnown(current, t) : current;
  const isSelfEvident = state === 'protected' || state === 'unprotected';
  const mayBeScheduled =
    state !== 'unprotected' && (!isCell || Boolean(newestAt));
  // The tab also offers to change a working schedule, or to turn it off.
  const hasButton =
    (schedule ?? protection.isSchedulable) &&
    (isCell ? NOT_PROTECTED.includes(state) : state !== 'no-data');
  return (
    <div className={isCell ? classes.cell : classes.line}>
      <div
        className={classNames(classes.state, tones[tone])}
        title={isCell ? reason : undefined}
      >
        <ToneIcon tone={tone} className={classes.icon} />
        {isCell || isSelfEvident
          ? word
          : t('fleet.protection.labeled', { state: word })}
      </div>
      {!isCell && (
        <span>
          <GuideLinks text={reason} />
        </span>
      )}
      {isCell && NOT_PROTECTED.includes(state) && (
        <div className={classes.age}>
          {reason.split(/(?<=\.) (?=[A-Z])/)[0]}
        </div>
      )}
      {isCell && state !== 'no-data' && (
        <ShortProtectionFacts
          protection={protection}
          isOutdated={props.isOutdated}
        />
      )}
      {isCell && firstLoss && (
        <div className={classes.age}>
          {t(`fleet.protection.lostWith.${firstLoss}`)}
        </div>
      )}
      {hasButton && (
        <SetSchedule
          app={app}
          present={schedule?.text}
          tests={isCell ? undefined : { schedule: protection.test?.schedule }}
          isChange={
            Boolean(schedule) || (mayBeScheduled && !protection.schedule)
          }
        />
      )}
      {!isCell && <Details {...props} protection={protection} />}
    </div>
  );
}
