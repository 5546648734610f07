import { useApi } from '@backstage/core-plugin-api';
import {
  AppRef,
  BackupOperation,
  BackupsView,
  BackupView,
} from '@stateful-apps/backstage-plugin-common';
import { useState } from 'react';
import { BackupsApi, statefulAppsApiRef } from '../../api';
import { errorMessage } from '../../api/errors';
import { saveFile } from '../../components/saveFile';
import { useText } from '../../hooks/useText';
import { visibleSentence } from '../../model/text';
import { Translate } from '../../translations/Translate';

interface Attempt {
  operation: Exclude<BackupOperation, 'restore'>;
  isSending?: boolean;
  error?: string;
  /** The backup run or rehearsal that continues in the backend. */
  startedId?: string;
}

/** The operations on an app's backups, and the outcome of the latest one. */
export interface BackupActions {
  isSending: boolean;
  status?: string;
  error?: string;
  create(): void;
  upload(file: File): void;
  download(backup: BackupView): void;
  rehearse(backup: BackupView): void;
}

/** Starts backups, uploads, downloads and rehearsals, one request at a time. */
export function useBackupActions(
  app: AppRef,
  backups: BackupsView | undefined,
  onChanged?: () => void,
): BackupActions {
  const api = useApi(statefulAppsApiRef).backups;
  const t = useText();
  const [attempt, setAttempt] = useState<Attempt>();

  async function run(
    operation: Attempt['operation'],
    send: (to: BackupsApi) => Promise<{ id: string } | void>,
  ) {
    if (!api || attempt?.isSending) return;
    setAttempt({ operation, isSending: true });
    try {
      const started = await send(api);
      setAttempt({ operation, ...(started && { startedId: started.id }) });
    } catch (error) {
      setAttempt({ operation, error: explain(error as Error, t) });
    }
    onChanged?.();
  }

  return {
    isSending: attempt?.isSending ?? false,
    ...(attempt && backups && describeAttempt(attempt, backups, t)),
    create: () => run('create', to => to.create(app)),
    upload: file =>
      run('upload', async to => {
        await to.upload(app, file);
      }),
    download: ({ id }) =>
      run('download', async to =>
        saveFile(`${app.name}-${id}.snap`, await to.download(app, id)),
      ),
    rehearse: ({ id }) => run('rehearse', to => to.rehearse(app, id)),
  };
}

function explain(error: Error & { statusCode?: number }, t: Translate): string {
  const { cause, statusCode } = error as typeof error & { cause?: Error };
  // The backend's own 413 names its limit. A proxy answers with an HTML page.
  return statusCode === 413 && cause?.name !== 'PayloadTooLargeError'
    ? t('backups.error.uploadTooLarge')
    : errorMessage(error);
}

function describeAttempt(
  { operation, isSending, error, startedId }: Attempt,
  { runs, items }: BackupsView,
  t: Translate,
): { status?: string; error?: string } {
  const failure = (
    of: typeof operation | 'rehearsalFailed' | 'notTested',
    message = '',
  ) => ({
    error: t(`backups.error.${of}`, {
      message: visibleSentence(message),
    }),
  });
  if (error !== undefined) return failure(operation, error);
  if (isSending) return { status: t(`backups.progress.${operation}`) };
  if (!startedId) return { status: t(`backups.done.${operation}`) };
  const started = [...runs, ...items.map(item => item.rehearsal)].find(
    each => each?.id === startedId,
  );
  if (!started) return {};
  if (started.state === 'running') {
    return { status: t(`backups.progress.${operation}`) };
  }
  if (started.state !== 'failed') {
    return { status: t(`backups.done.${operation}`) };
  }
  // The panel already has an alert for a failed backup.
  if (operation === 'create') return {};
  const isDamaged = 'code' in started && started.code === 'Damaged';
  return failure(isDamaged ? 'rehearsalFailed' : 'notTested', started.error);
}
