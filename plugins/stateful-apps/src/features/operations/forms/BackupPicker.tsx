import {
  AppRef,
  BackupsView,
  BackupView,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { backupToRestore } from '@stateful-apps/backstage-plugin-common/internal';
import { useEffect, useRef } from 'react';
import { errorMessage } from '../../../api/errors';
import { ChoiceSelect } from '../../../components/ChoiceSelect';
import { useBackups } from '../../../hooks/useBackups';
import { useText } from '../../../hooks/useText';
import { cautionsOf } from '../../../model/backups';
import { formatTime } from '../../../model/format';
import { visibleSentence } from '../../../model/text';
import { Translate } from '../../../translations/Translate';
import { readApp } from '../../scaffolder/ChosenApp';
import { readPath } from '../../scaffolder/readPath';
import { BackupPickerProps } from './definitions';

/** Picks a backup of the form's app, and preselects the restore action's default. */
export function BackupPicker(props: BackupPickerProps) {
  const { formContext, onChange, uiSchema } = props;
  const app = readApp(
    readPath(formContext?.formData, uiSchema['ui:options']?.appField ?? 'app'),
  );
  const appId = app && stringifyAppRef(app);
  const shownId = useRef(appId);
  useEffect(() => {
    // Another app's backup must not stay selected while the list loads.
    if (shownId.current && shownId.current !== appId) onChange(undefined);
    shownId.current = appId;
  }, [appId, onChange]);
  return app ? <BackupSelect key={appId} app={app} field={props} /> : null;
}

function BackupSelect({
  app,
  field,
}: {
  app: AppRef;
  field: BackupPickerProps;
}) {
  const { formData, idSchema, onChange } = field;
  const t = useText();
  const { value: backups, error } = useBackups({ ref: app });
  const preselected = backups && (backupToRestore(backups).id ?? '');
  useEffect(() => {
    if (!formData && preselected !== undefined && formData !== preselected)
      onChange(preselected);
  }, [formData, preselected, onChange]);
  const items = backups?.items ?? [];
  const choices = items.map(it => ({
    value: it.id,
    label: labelOf(it, items, t),
  }));
  // A link or Start over can name a backup that the list lacks. It takes effect, so it is shown.
  if (formData && !items.some(it => it.id === formData))
    choices.push({ value: formData, label: formData });
  return (
    <ChoiceSelect
      id={idSchema.$id}
      label={t('recoveryForm.backup.title')}
      value={formData}
      choices={choices}
      help={backups && helpOf(backups, formData, t)}
      error={
        error &&
        t('recoveryForm.backup.failed', {
          message: visibleSentence(errorMessage(error)),
        })
      }
      onChange={id => onChange(id)}
    />
  );
}

function labelOf(backup: BackupView, all: BackupView[], t: Translate): string {
  const count = backup.counts?.keys;
  return [
    formatTime(backup.createdAt),
    ...cautionsOf(backup, all, t),
    backup.rehearsal?.code === 'Damaged' &&
      t('recoveryForm.backup.rehearsalFailed'),
    t(`backups.trigger.${backup.trigger}`),
    count !== undefined && t('recoveryForm.backup.keys', { count }),
  ]
    .filter(Boolean)
    .join(' · ');
}

function helpOf(
  backups: BackupsView,
  chosen: string | undefined,
  t: Translate,
): string {
  const { disabled, items, recovery } = backups;
  if (disabled !== undefined) return visibleSentence(disabled);
  if (items.length === 0) return t('recoveryForm.backup.none');
  if (recovery && recovery.backupId === chosen)
    return visibleSentence(recovery.message);
  return t(
    backupToRestore(backups).lostAt
      ? 'recoveryForm.backup.afterLoss'
      : 'recoveryForm.backup.help',
  );
}
