import Button from '@material-ui/core/Button';
import Alert from '@material-ui/lab/Alert';
import {
  AdviceSource,
  ANNOTATION_ACCEPTED_LOSS,
  AppRef,
  BackupsView,
  BackupView,
} from '@stateful-apps/backstage-plugin-common';
import { annotateCommand } from '@stateful-apps/backstage-plugin-common/internal';
import { CopyButton } from '../../components/Copy';
import { useBackupStyles } from '../../components/useBackupStyles';
import { useText } from '../../hooks/useText';
import { mayCompare } from '../../model/backups';
import { formatTime } from '../../model/format';
import { visibleSentence } from '../../model/text';

/** Points to the backup that holds data which the cluster lacks. */
export function MissingData(props: {
  app: AppRef & { source?: AdviceSource };
  backups: BackupsView;
  onCompare: (backup: BackupView) => void;
}) {
  const { app, backups } = props;
  const shared = useBackupStyles();
  const t = useText();
  const { missingData } = backups.status;
  if (!missingData) return null;
  const backup = backups.items.find(({ id }) => id === missingData.backupId);
  const accept = annotateCommand(
    app,
    `${ANNOTATION_ACCEPTED_LOSS}=$(date -u +%Y-%m-%dT%H:%M:%SZ)`,
  );
  return (
    <Alert className={shared.alert} severity="warning">
      {visibleSentence(missingData.message)}
      {!missingData.backupId && ` ${t('backups.missing.denied')}`}
      <div className={shared.row}>
        {backup && mayCompare(backups) && (
          <Button
            variant="outlined"
            color="inherit"
            size="small"
            className={shared.button}
            onClick={() => props.onCompare(backup)}
          >
            {t('backups.missing.compare', {
              time: formatTime(backup.createdAt),
            })}
          </Button>
        )}
        <span>
          {t('backups.missing.intended', {
            annotation: ANNOTATION_ACCEPTED_LOSS,
          })}
          <CopyButton text={accept} label={t('backups.missing.copy')} />
        </span>
      </div>
    </Alert>
  );
}
