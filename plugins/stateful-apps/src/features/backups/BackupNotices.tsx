import Alert from '@material-ui/lab/Alert';
import {
  AppView,
  BackupOperation,
  BackupsView,
  BackupView,
} from '@stateful-apps/backstage-plugin-common';
import { errorMessage } from '../../api/errors';
import { Button } from '../../components/Button';
import { useBackupStyles } from '../../components/useBackupStyles';
import { QueryResult } from '../../hooks/useAppQuery';
import { useText } from '../../hooks/useText';
import { formatBytes } from '../../model/format';
import { visibleSentence, visibleText } from '../../model/text';
import { BackupRuns } from './BackupRuns';
import { MissingData } from './MissingData';

/** All that is wrong with a Consul's backups, or with reading them. */
export function BackupNotices(props: {
  view: AppView;
  query: QueryResult<BackupsView | undefined>;
  /** Why the user's last action failed. */
  error?: string;
  onCompare: (backup: BackupView) => void;
}) {
  const { view } = props;
  const { value, error, retry } = props.query;
  const shared = useBackupStyles();
  const t = useText();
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
      <Alerts severity="info" texts={[value?.disabled]} />
      {value && value.disabled === undefined && (
        <>
          <MissingData
            app={{ ...view.ref, source: view.set.source }}
            backups={value}
            onCompare={props.onCompare}
          />
          <Problems backups={value} />
        </>
      )}
      <Alerts severity="error" texts={[props.error]} />
    </>
  );
}

function Alerts(props: {
  severity: 'error' | 'warning' | 'info';
  texts: Array<string | false | undefined>;
}) {
  const shared = useBackupStyles();
  return (
    <>
      {props.texts.map(
        text =>
          text && (
            <Alert
              key={text}
              className={shared.alert}
              severity={props.severity}
            >
              {visibleSentence(text)}
            </Alert>
          ),
      )}
    </>
  );
}

function Problems({ backups }: { backups: BackupsView }) {
  const { status, runs, schedule, storeError, warnings } = backups;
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
  return (
    <>
      <Alerts severity="error" texts={errors} />
      <Alerts severity="warning" texts={[overdue, ...warnings]} />
    </>
  );
}

/** Below the list: why buttons are missing, how much is stored, and the recent attempts. */
export function BackupNotes({ backups }: { backups: BackupsView }) {
  const { denied, items, runs } = backups;
  const shared = useBackupStyles();
  const t = useText();
  const operations = Object.keys(denied) as BackupOperation[];
  const size = formatBytes(items.reduce((sum, it) => sum + it.file.bytes, 0));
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
      {items.length > 0 && (
        <p className={shared.note}>
          {t('backups.total', { count: items.length, size })}
        </p>
      )}
      {runs.length > 0 && <BackupRuns runs={runs} />}
    </>
  );
}
