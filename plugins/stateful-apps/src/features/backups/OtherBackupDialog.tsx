import Button from '@material-ui/core/Button';
import Dialog from '@material-ui/core/Dialog';
import DialogActions from '@material-ui/core/DialogActions';
import DialogContent from '@material-ui/core/DialogContent';
import DialogTitle from '@material-ui/core/DialogTitle';
import {
  AppRef,
  BackupView,
  parseAppId,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { useId, useState } from 'react';
import { errorMessage } from '../../api/errors';
import { StatefulAppsApi } from '../../api/StatefulAppsApi';
import { ChoiceSelect } from '../../components/ChoiceSelect';
import { useBackupStyles } from '../../components/useBackupStyles';
import { useAppQuery } from '../../hooks/useAppQuery';
import { useBackups } from '../../hooks/useBackups';
import { useKnownApps } from '../../hooks/useKnownApps';
import { useText } from '../../hooks/useText';
import { formatTime } from '../../model/format';
import { visibleText } from '../../model/text';

function BackupSelect(props: {
  source: AppRef;
  /** Set if the app is deleted. */
  items?: BackupView[];
  value?: string;
  onChange: (backup: string) => void;
}) {
  const t = useText();
  const id = useId();
  const { value: backups, error } = useBackups(
    { ref: props.source },
    !props.items,
  );
  return (
    <ChoiceSelect
      id={id}
      label={t('backups.other.backup')}
      value={props.value}
      choices={(props.items ?? backups?.items ?? []).map(it => ({
        value: it.id,
        label: [
          formatTime(it.createdAt),
          t(`backups.trigger.${it.trigger}`),
          ...(it.afterLossAt ? [t('backups.table.afterLoss')] : []),
        ].join(', '),
      }))}
      help={
        backups?.items.length === 0
          ? visibleText(backups.disabled ?? t('backups.empty'))
          : undefined
      }
      error={
        error &&
        t('backups.failed', { message: visibleText(errorMessage(error)) })
      }
      onChange={props.onChange}
    />
  );
}

/** Tells a deleted app from a successor of its name. */
const DELETED = 'deleted:';

const loadDeleted = async (api: StatefulAppsApi, app: AppRef) =>
  api.listDeletedBackups?.(app);

/** Chooses a backup of another Consul, to restore it into `target`. */
export function OtherBackupDialog(props: {
  target: AppRef;
  onChoose: (backup: string) => void;
  onClose: () => void;
}) {
  const shared = useBackupStyles();
  const t = useText();
  const id = useId();
  const { list, ...known } = useKnownApps('consul');
  const [{ app, backup }, choose] = useState<{ app?: string; backup?: string }>(
    {},
  );
  const deleted = useAppQuery(props.target, 0, loadDeleted);
  const deletedIds = [
    ...new Set(deleted.value?.map(it => DELETED + stringifyAppRef(it.app))),
  ];
  const error = known.error ?? deleted.error;
  const others = list?.items.filter(
    it => it.id !== stringifyAppRef(props.target),
  );
  const nameOf = (appId: string) =>
    t('board.subtitle', { ...parseAppId(appId) });
  return (
    <Dialog open fullWidth onClose={props.onClose} aria-labelledby={id}>
      <DialogTitle id={id}>{t('backups.other.title')}</DialogTitle>
      <DialogContent dividers>
        <ChoiceSelect
          id={`${id}-app`}
          label={t('backups.other.app')}
          value={app}
          choices={[
            ...(others ?? []).map(it => ({
              value: it.id,
              label: nameOf(it.id),
            })),
            ...deletedIds.map(value => ({
              value,
              label: t('backups.other.deleted', {
                app: nameOf(value.slice(DELETED.length)),
              }),
            })),
          ]}
          help={t(
            others?.length === 0 && deletedIds.length === 0
              ? 'backups.other.none'
              : 'backups.other.help',
          )}
          error={
            error &&
            t('create.app.failed', {
              message: visibleText(errorMessage(error)),
            })
          }
          onChange={next => choose({ app: next })}
        />
        {app && (
          <BackupSelect
            key={app}
            source={parseAppId(app)}
            items={
              deletedIds.includes(app)
                ? deleted.value?.filter(
                    it => DELETED + stringifyAppRef(it.app) === app,
                  )
                : undefined
            }
            value={backup}
            onChange={next => choose({ app, backup: next })}
          />
        )}
      </DialogContent>
      <DialogActions>
        <Button className={shared.button} onClick={props.onClose}>
          {t('repair.close')}
        </Button>
        <Button
          variant="contained"
          color="primary"
          className={shared.button}
          disabled={!backup}
          onClick={() => backup && props.onChoose(backup)}
        >
          {t('backups.other.review')}
        </Button>
      </DialogActions>
    </Dialog>
  );
}
