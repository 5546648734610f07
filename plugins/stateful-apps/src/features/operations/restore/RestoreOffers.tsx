import Button from '@material-ui/core/Button';
import {
  AppRef,
  AppView,
  RepairRun,
  RestoreRequest,
} from '@stateful-apps/backstage-plugin-common';
import {
  DATA_LOST,
  undoOf,
} from '@stateful-apps/backstage-plugin-common/internal';
import { ReactNode, useId } from 'react';
import { errorMessage } from '../../../api/errors';
import { useBackupStyles } from '../../../components/useBackupStyles';
import { useBackups } from '../../../hooks/useBackups';
import { useText } from '../../../hooks/useText';
import { previousBackup } from '../../../model/backups';
import { formatTime } from '../../../model/format';
import { visibleSentence } from '../../../model/text';
import { useOpenRepair } from '../useOpenRepair';
import { useRepairCopy } from './useRepairCopy';

/** After the loss of all data: the buttons that restore the newest copies from before the loss. */
export function RecoveryOffer(props: {
  view: AppView;
  /** Shown if there is no such backup. */
  children: ReactNode;
}) {
  const { view, children } = props;
  const shared = useBackupStyles();
  const t = useText();
  const isNeeded =
    view.backup !== undefined && DATA_LOST.includes(view.verdict.reason);
  const { value, error } = useBackups(view, isNeeded);
  const copy = useRepairCopy(view, isNeeded ? value : undefined);
  if (!isNeeded) return <>{children}</>;
  const copyOffer = copy && (
    <OfferButton
      isPrimary
      isDisabled={copy.isSending}
      label={t('backups.restore.copy')}
      help={
        copy.error
          ? t('backups.error.upload', {
              message: visibleSentence(errorMessage(copy.error)),
            })
          : t('backups.restore.copyHelp')
      }
      onClick={copy.restore}
    />
  );
  if (!value?.recovery) {
    return (
      <>
        {error && (
          <p role="alert" className={shared.text}>
            {t('backups.restore.recoveryFailed', {
              message: visibleSentence(errorMessage(error)),
            })}
          </p>
        )}
        {copyOffer}
        {(value || error) && children}
      </>
    );
  }
  const { backupId, message } = value.recovery;
  const backup = value.items.find(({ id }) => id === backupId);
  return (
    <>
      {copyOffer}
      <Offer
        isPrimary={!copy}
        app={view.ref}
        request={{ repair: 'restore', backup: backupId }}
        label={
          backup
            ? t('backups.restore.recover', {
                time: formatTime(backup.createdAt),
              })
            : t('backups.restore.all')
        }
        help={visibleSentence(message)}
      />
    </>
  );
}

/** What a user can do after a restore has ended: undo it, or try it another way. */
export function RestoreFollowUp(props: {
  run: RepairRun;
  request: RestoreRequest;
}) {
  const { run, request } = props;
  const shared = useBackupStyles();
  const t = useText();
  const { value, error } = useBackups(run, run.isBackupRefused === true);
  const previous =
    value && run.plan.backup && previousBackup(value.items, run.plan.backup);
  // The next restore takes its own safety backup, even if this restore skipped it.
  const { safetyBackup: _skipped, ...sameKeys } = request;
  const undo = undoOf(run);
  return (
    <>
      {run.isSafetyBackupFailed && (
        <Offer
          app={run.ref}
          request={{ ...request, safetyBackup: 'skip' }}
          label={t('backups.restore.skipSafety')}
          help={t('backups.restore.skipSafetyHelp')}
        />
      )}
      {previous && (
        <Offer
          app={run.ref}
          request={{ ...sameKeys, backup: previous.id }}
          label={t('backups.restore.previous', {
            time: formatTime(previous.createdAt),
          })}
          help={t('backups.restore.previousHelp')}
        />
      )}
      {value && !previous && (
        <p className={shared.text}>{t('backups.restore.noPrevious')}</p>
      )}
      {error && !value && (
        <p role="alert" className={shared.text}>
          {t('backups.restore.recoveryFailed', {
            message: visibleSentence(errorMessage(error)),
          })}
        </p>
      )}
      {undo && (
        <Offer
          app={run.ref}
          request={undo}
          label={t('backups.restore.undo')}
          help={t(
            request.keys || request.prefix
              ? 'backups.restore.undoKeysHelp'
              : 'backups.restore.undoHelp',
          )}
        />
      )}
    </>
  );
}

interface OfferProps {
  label: string;
  help: string;
  isPrimary?: boolean;
}

/** A button that opens the plan of a restore, with its consequence beside it. */
function Offer({
  app,
  request,
  ...props
}: OfferProps & { app: AppRef; request: RestoreRequest }) {
  const { show } = useOpenRepair(app);
  return <OfferButton {...props} onClick={() => show({ request })} />;
}

function OfferButton(
  props: OfferProps & { isDisabled?: boolean; onClick: () => void },
) {
  const shared = useBackupStyles();
  const t = useText();
  const id = useId();
  return (
    <div className={shared.row}>
      <Button
        variant={props.isPrimary ? 'contained' : 'outlined'}
        size={props.isPrimary ? 'medium' : 'small'}
        color="primary"
        className={shared.button}
        aria-describedby={id}
        disabled={props.isDisabled}
        onClick={props.onClick}
      >
        {t('repair.opens', { what: props.label })}
      </Button>
      <span id={id} className={shared.text}>
        {props.help}
      </span>
    </div>
  );
}
