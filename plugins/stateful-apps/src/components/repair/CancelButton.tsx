import { useApi } from '@backstage/core-plugin-api';
import Button from '@material-ui/core/Button';
import { makeStyles } from '@material-ui/core/styles';
import Alert from '@material-ui/lab/Alert';
import {
  isForwardOnly,
  RepairRun,
} from '@stateful-apps/backstage-plugin-common';
import useAsyncFn from 'react-use/esm/useAsyncFn';
import { statefulAppsApiRef } from '../../api';
import { errorMessage } from '../../api/saidBy';
import { useText } from '../../hooks/useText';
import { visibleText } from '../../model/text';

const useStyles = makeStyles(
  { root: { textTransform: 'none' }, note: { fontSize: '0.8125rem' } },
  { name: 'StatefulAppsCancelButton' },
);

/** Has a repair end where nothing is half done. */
export function CancelButton({ run }: { run: RepairRun }) {
  const { ref, id } = run;
  const classes = useStyles();
  const t = useText();
  const api = useApi(statefulAppsApiRef);
  const [{ error, loading, value }, cancel] = useAsyncFn(
    () => api.cancelRepair(ref, id),
    [api, ref, id],
  );
  if (isForwardOnly(run)) {
    return <span className={classes.note}>{t('repair.run.cannotCancel')}</span>;
  }
  if (run.isCancelled || value) {
    return (
      <span role="status" className={classes.note}>
        {t('repair.run.cancelled')}
      </span>
    );
  }
  return (
    <>
      <Button
        size="small"
        variant="outlined"
        className={classes.root}
        disabled={loading}
        onClick={cancel}
      >
        {t('repair.run.cancel')}
      </Button>
      {error && (
        <Alert severity="error">
          {t('repair.run.cancelFailed', {
            message: visibleText(errorMessage(error)),
          })}
        </Alert>
      )}
    </>
  );
}
