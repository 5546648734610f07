import { useApi } from '@backstage/core-plugin-api';
import { makeStyles } from '@material-ui/core/styles';
import Alert from '@material-ui/lab/Alert';
import { AppRef, RepairRun } from '@stateful-apps/backstage-plugin-common';
import { useCallback } from 'react';
import useAsyncFn from 'react-use/esm/useAsyncFn';
import { StatefulAppsApi, statefulAppsApiRef } from '../../api';
import { errorMessage } from '../../api/errors';
import { saveFile } from '../../components/saveFile';
import { TextButton } from '../../components/TextButton';
import { toneColor } from '../../components/useToneStyles';
import { useAppQuery } from '../../hooks/useAppQuery';
import { useText } from '../../hooks/useText';
import { formatBytes } from '../../model/format';
import { visibleText } from '../../model/text';

const useStyles = makeStyles(
  theme => ({
    root: { marginTop: theme.spacing(1), fontSize: '0.875rem' },
    files: {
      display: 'flex',
      flexWrap: 'wrap',
      gap: theme.spacing(0, 2),
      listStyle: 'none',
      margin: 0,
      padding: 0,
    },
    quiet: { fontSize: '0.8125rem', color: toneColor('quiet', theme) },
  }),
  { name: 'StatefulAppsSavedFiles' },
);

/**
 * The files that a repair backed up, as downloads if the user has the
 * permission.
 */
export function SavedFiles({ run }: { run: RepairRun }) {
  const { ref, id } = run;
  const classes = useStyles();
  const t = useText();
  const api = useApi(statefulAppsApiRef);
  const load = useCallback(
    (from: StatefulAppsApi, app: AppRef) => from.getRepairBackups(app, id),
    [id],
  );
  const answer = useAppQuery(ref, id, load);
  const [{ error = answer.error, loading }, download] = useAsyncFn(
    async (name: string) =>
      saveFile(name, await api.readRepairBackup(ref, id, name)),
    [api, ref, id],
  );
  const { backups = [], off } = answer.value ?? {};
  return (
    <>
      {backups.length > 0 && (
        <div className={classes.root}>
          {t('repair.run.saved')}
          <ul className={classes.files}>
            {backups.map(({ name, bytes }) => (
              <li key={name}>
                {off === undefined ? (
                  <TextButton disabled={loading} onClick={() => download(name)}>
                    {t('repair.run.savedFile', {
                      name,
                      size: formatBytes(bytes),
                    })}
                  </TextButton>
                ) : (
                  name
                )}
              </li>
            ))}
          </ul>
          <div className={classes.quiet}>
            {off === undefined
              ? t('repair.run.savedWarning')
              : t('repair.run.savedOff', { why: visibleText(off) })}
          </div>
        </div>
      )}
      {error && (
        <Alert severity="error">
          {t('repair.run.savedFailed', {
            message: visibleText(errorMessage(error)),
          })}
        </Alert>
      )}
    </>
  );
}
