import { makeStyles } from '@material-ui/core/styles';
import Typography from '@material-ui/core/Typography';
import Alert from '@material-ui/lab/Alert';
import {
  AppView,
  KeyChange,
  RepairPlan,
  RestoreRequest,
} from '@stateful-apps/backstage-plugin-common';
import { isAgeUnknown } from '@stateful-apps/backstage-plugin-common/internal';
import { useId } from 'react';
import { refusalMessage } from '../../../api/errors';
import { AsyncContent } from '../../../components/AsyncContent';
import { useBackupStyles } from '../../../components/useBackupStyles';
import { useBackupDiff } from '../../../hooks/useBackups';
import { useText } from '../../../hooks/useText';
import { commonPrefix, hasNoKeys, narrowDiff } from '../../../model/backups';
import { formatTime } from '../../../model/format';
import { visibleText } from '../../../model/text';
import { KeyChanges } from './KeyChanges';

/** Few enough to leave the plan in view. */
const FIRST_ROWS = 3;

/** The few rows must show what a restore destroys. */
function worstFirst(items: KeyChange[]): KeyChange[] {
  return ['removed', 'changed', 'added'].flatMap(change =>
    items.filter(it => it.change === change),
  );
}

const useStyles = makeStyles(
  theme => ({
    root: { marginBottom: theme.spacing(2) },
    heading: { fontWeight: 600 },
  }),
  { name: 'StatefulAppsRestorePreview' },
);

/** In the plan of a restore: which backup it uses, and what it changes. */
export function RestorePreview(props: {
  view: AppView;
  request: RestoreRequest;
  backup?: RepairPlan['backup'];
}) {
  const { view, request, backup } = props;
  const { keys, prefix } = request;
  const classes = useStyles();
  const shared = useBackupStyles();
  const t = useText();
  const id = useId();
  const answer = useBackupDiff(view, request.backup, {
    prefix: keys ? commonPrefix(keys) : prefix,
    keys,
  });
  const refusal = refusalMessage(answer.error);
  return (
    <section aria-labelledby={id} className={classes.root}>
      {request.safetyBackup === 'skip' && (
        <Alert className={shared.alert} severity="warning">
          {t('backups.restore.noSafety')}
        </Alert>
      )}
      <Typography
        id={id}
        component="h3"
        variant="subtitle1"
        className={classes.heading}
      >
        {t('backups.diff.heading')}
      </Typography>
      {backup && (
        <p className={shared.note}>
          {t(
            isAgeUnknown(backup)
              ? 'backups.restore.sourceUndated'
              : 'backups.restore.source',
            {
              time: formatTime(backup.createdAt),
              trigger: t(`backups.trigger.${backup.trigger}`),
              app: visibleText(t('board.subtitle', { ...backup.app })),
            },
          )}
        </p>
      )}
      {refusal ? (
        <p className={shared.note}>{visibleText(refusal)}</p>
      ) : (
        <AsyncContent answer={answer} of="backups.diff">
          {all => {
            const diff = keys && !hasNoKeys(all) ? narrowDiff(all, keys) : all;
            return diff ? (
              <KeyChanges
                diff={{ ...diff, items: worstFirst(diff.items) }}
                firstRows={FIRST_ROWS}
                onRefresh={answer.retry}
              />
            ) : (
              <p className={shared.text}>{t('backups.diff.incomplete')}</p>
            );
          }}
        </AsyncContent>
      )}
    </section>
  );
}
