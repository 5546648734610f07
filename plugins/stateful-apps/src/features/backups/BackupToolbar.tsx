import Button from '@material-ui/core/Button';
import { AppRef, BackupsView } from '@stateful-apps/backstage-plugin-common';
import { useRef, useState } from 'react';
import { useBackupStyles } from '../../components/useBackupStyles';
import { useText } from '../../hooks/useText';
import { useOpenRepair } from '../operations/useOpenRepair';
import { OtherBackupDialog } from './OtherBackupDialog';
import { BackupActions } from './useBackupActions';

/** The buttons that add a backup, or bring one from elsewhere. */
export function BackupToolbar(props: {
  app: AppRef;
  backups: BackupsView;
  actions: BackupActions;
}) {
  const { app, backups, actions } = props;
  const shared = useBackupStyles();
  const t = useText();
  const fileInput = useRef<HTMLInputElement>(null);
  const { show } = useOpenRepair(app);
  const [isChoosing, setIsChoosing] = useState(false);
  const isRunning = backups.runs.some(({ state }) => state === 'running');
  // `aria-disabled` instead of `disabled`: a disabled button loses the keyboard focus.
  return (
    <div className={shared.row}>
      <span role="status" className={shared.text}>
        {isRunning && !actions.isSending
          ? t('backups.progress.create')
          : actions.status}
      </span>
      {backups.denied.create === undefined && (
        <Button
          variant="contained"
          color="primary"
          size="small"
          className={shared.button}
          aria-disabled={isRunning || actions.isSending}
          onClick={isRunning ? undefined : actions.create}
        >
          {t('backups.action.create')}
        </Button>
      )}
      {backups.denied.upload === undefined && (
        <>
          <Button
            variant="outlined"
            color="primary"
            size="small"
            className={shared.button}
            aria-disabled={actions.isSending}
            onClick={() => actions.isSending || fileInput.current?.click()}
          >
            {t('repair.opens', { what: t('backups.action.upload') })}
          </Button>
          <input
            ref={fileInput}
            type="file"
            hidden
            aria-label={t('backups.action.upload')}
            onChange={({ target }) => {
              if (target.files?.[0]) actions.upload(target.files[0]);
              // Otherwise choosing the same file again fires no event.
              target.value = '';
            }}
          />
        </>
      )}
      {backups.denied.restore === undefined && (
        <Button
          variant="outlined"
          color="primary"
          size="small"
          className={shared.button}
          onClick={() => setIsChoosing(true)}
        >
          {t('repair.opens', { what: t('backups.other.title') })}
        </Button>
      )}
      {isChoosing && (
        <OtherBackupDialog
          target={app}
          onClose={() => setIsChoosing(false)}
          onChoose={backup => {
            setIsChoosing(false);
            show({ request: { repair: 'restore', backup } });
          }}
        />
      )}
    </div>
  );
}
