import { Progress } from '@backstage/core-components';
import { makeStyles } from '@material-ui/core/styles';
import Alert from '@material-ui/lab/Alert';
import {
  AppView,
  BackupOperation,
  BackupsView,
  BackupView,
} from '@stateful-apps/backstage-plugin-common';
import { useContext, useState } from 'react';
import { errorMessage } from '../../api/errors';
import { Button } from '../../components/Button';
import { useBackupStyles } from '../../components/useBackupStyles';
import { useBackups } from '../../hooks/useBackups';
import { ServerClock, useNow } from '../../hooks/useNow';
import { useText } from '../../hooks/useText';
import { formatAge, formatBytes, formatTime } from '../../model/format';
import { visibleSentence, visibleText } from '../../model/text';
import { useOpenRepair } from '../operations/useOpenRepair';
import { BackupRuns } from './BackupRuns';
import { BackupTable } from './BackupTable';
import { BackupToolbar } from './BackupToolbar';
import { CompareDialog } from './CompareDialog';
import { MissingData } from './MissingData';
import { useBackupActions } from './useBackupActions';

const useStyles = makeStyles(
  theme => ({
    facts: {
      display: 'flex',
      flexWrap: 'wrap',
      gap: theme.spacing(1, 5),
      margin: theme.spacing(1, 0, 1.5),
    },
  }),
  { name: 'StatefulAppsBackupsPanel' },
);

/** Everything about the backups of one app. It loads its own data, so it fits in a section or a tab. */
export function BackupsPanel({ view }: { view: AppView }) {
  const shared = useBackupStyles();
  const t = useText();
  const { value, error, retry } = useBackups(view);
  if (!value && !error) return <Progress aria-label={t('backups.loading')} />;
  return (
    <>
      {error && (
        <Alert
          className={shared.alert}
          severity={value ? 'warning' : 'error'}
          action={
            <Button color="inherit" size="small" onClick={retry}>
              {t('failed.retry')}
            </Button>
          }
        >
          {t(value ? 'backups.stale' : 'backups.failed', {
            message: visibleText(errorMessage(error)),
          })}
        </Alert>
      )}
      {value?.disabled !== undefined && (
        <Alert className={shared.alert} severity="info">
          {visibleText(value.disabled)}
        </Alert>
      )}
      {value && value.disabled === undefined && (
        <EnabledBackups view={view} backups={value} onChanged={retry} />
      )}
    </>
  );
}

function EnabledBackups(props: {
  view: AppView;
  backups: BackupsView;
  onChanged: () => void;
}) {
  const { view, backups } = props;
  const shared = useBackupStyles();
  const t = useText();
  const actions = useBackupActions(view.ref, backups, props.onChanged);
  const { show } = useOpenRepair(view.ref);
  const [compared, setCompared] = useState<BackupView>();
  return (
    <>
      <MissingData
        app={{ ...view.ref, source: view.set.source }}
        backups={backups}
        onCompare={setCompared}
      />
      <Problems backups={backups} />
      <Facts backups={backups} />
      <BackupToolbar app={view.ref} backups={backups} actions={actions} />
      {actions.error && (
        <Alert className={shared.alert} severity="error">
          {actions.error}
        </Alert>
      )}
      <Denied denied={backups.denied} />
      {backups.runs.length > 0 && <BackupRuns runs={backups.runs} />}
      {backups.items.length === 0 ? (
        <p className={shared.text}>{t('backups.empty')}</p>
      ) : (
        <BackupTable
          backups={backups}
          actions={actions}
          onCompare={setCompared}
          onRestore={({ id }) =>
            show({ request: { repair: 'restore', backup: id } })
          }
        />
      )}
      {compared && (
        <CompareDialog
          view={view}
          backup={compared}
          denied={backups.denied}
          onClose={() => setCompared(undefined)}
          onRestore={request => {
            setCompared(undefined);
            show({ request });
          }}
        />
      )}
    </>
  );
}

function Problems({ backups }: { backups: BackupsView }) {
  const { status, runs, schedule, storeError, warnings } = backups;
  const shared = useBackupStyles();
  const t = useText();
  const failure = runs.find(({ state }) => state === 'failed')?.error ?? '';
  const errors = [
    storeError ??
      (status.state === 'failed' &&
        t('backups.problem.failed', { error: failure })),
    schedule?.error && t('backups.problem.schedule', { error: schedule.error }),
  ];
  // An invalid schedule also counts as overdue, and has its own alert.
  const overdue =
    status.state === 'overdue' &&
    !schedule?.error &&
    t('backups.problem.overdue');
  const alerts = (severity: 'error' | 'warning', texts: typeof errors) =>
    texts.map(
      text =>
        text && (
          <Alert key={text} className={shared.alert} severity={severity}>
            {visibleSentence(text)}
          </Alert>
        ),
    );
  return (
    <>
      {alerts('error', errors)}
      {alerts('warning', [overdue, ...warnings])}
    </>
  );
}

function Facts({ backups }: { backups: BackupsView }) {
  const { status, schedule, items } = backups;
  const classes = useStyles();
  const shared = useBackupStyles();
  const t = useText();
  const ahead = useContext(ServerClock);
  const next = useNow(now => {
    if (!schedule?.nextAt) return t('backups.facts.notScheduled');
    const left = Date.parse(schedule.nextAt) - now - ahead;
    if (left <= 0) return t('backups.facts.due');
    const dueIn = t('backups.facts.dueIn', { age: formatAge(left, t) });
    return `${formatTime(schedule.nextAt)}, ${dueIn}`;
  });
  const none = t('backups.facts.none');
  const bytes = items.reduce((sum, { file }) => sum + file.bytes, 0);
  const facts = {
    last: status.lastAt ? formatTime(status.lastAt) : none,
    next,
    schedule: schedule
      ? t(`backups.facts.${schedule.source}`, {
          text: visibleText(schedule.text),
        })
      : none,
    stored: t('backups.facts.total', {
      count: items.length,
      size: formatBytes(bytes),
    }),
  };
  return (
    <dl className={classes.facts}>
      {(Object.keys(facts) as Array<keyof typeof facts>).map(name => (
        <div key={name}>
          <dt className={shared.note}>{t(`backups.facts.${name}`)}</dt>
          <dd className={shared.text}>{facts[name]}</dd>
        </div>
      ))}
    </dl>
  );
}

/** Explains the missing buttons, once per reason. */
function Denied({ denied }: Pick<BackupsView, 'denied'>) {
  const shared = useBackupStyles();
  const t = useText();
  const operations = Object.keys(denied) as BackupOperation[];
  return (
    <>
      {[...new Set(Object.values(denied))].map(why => (
        <p key={why} className={shared.note}>
          {t('backups.action.denied', {
            actions: operations
              .filter(operation => denied[operation] === why)
              .map(operation => t(`backups.action.${operation}`))
              .join(', '),
            why: visibleText(why),
          })}
        </p>
      ))}
    </>
  );
}
