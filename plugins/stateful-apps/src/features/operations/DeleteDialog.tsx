import { useApi } from '@backstage/core-plugin-api';
import Box from '@material-ui/core/Box';
import Checkbox from '@material-ui/core/Checkbox';
import Dialog from '@material-ui/core/Dialog';
import DialogActions from '@material-ui/core/DialogActions';
import DialogContent from '@material-ui/core/DialogContent';
import DialogTitle from '@material-ui/core/DialogTitle';
import FormControlLabel from '@material-ui/core/FormControlLabel';
import FormGroup from '@material-ui/core/FormGroup';
import LinearProgress from '@material-ui/core/LinearProgress';
import TextField from '@material-ui/core/TextField';
import Typography from '@material-ui/core/Typography';
import Alert from '@material-ui/lab/Alert';
import {
  AppRef,
  DeleteAppResult,
} from '@stateful-apps/backstage-plugin-common';
import {
  appPagePath,
  describeUnknown,
  listKept,
  nameObject,
} from '@stateful-apps/backstage-plugin-common/internal';
import { useCallback, useContext, useId, useState } from 'react';
import { useNavigate } from 'react-router-dom';
import useAsync from 'react-use/esm/useAsync';
import useAsyncFn from 'react-use/esm/useAsyncFn';
import { errorMessage } from '../../api/errors';
import { statefulAppsApiRef } from '../../api/StatefulAppsApi';
import { Button } from '../../components/Button';
import { TargetCluster } from '../../components/ClusterHint';
import { InlineCode } from '../../components/InlineCode';
import { useText } from '../../hooks/useText';
import { visibleSentence } from '../../model/text';
import { FollowUp } from './PlanRisks';
import { useLostResponse } from './useLostResponse';

interface Outcome {
  namespace: string;
  result: DeleteAppResult;
}

function ObjectList(props: Outcome & { of: 'deleted' | 'kept' }) {
  const { namespace, result } = props;
  const t = useText();
  const title = t(`repair.deletion.${props.of}`);
  const names =
    props.of === 'kept'
      ? listKept(namespace, result).concat(
          describeUnknown(result.remains?.unknown) ?? [],
        )
      : result.changes
          .filter(({ change }) => change === 'deleted')
          .map(({ object }) => nameObject(object));
  return (
    <>
      <Typography component="h3" variant="subtitle2">
        {title}
      </Typography>
      <Typography component="ul" variant="body2" aria-label={title} paragraph>
        {(names.length > 0 ? names : [t('repair.deletion.nothing')]).map(
          name => (
            <li key={name}>{name}</li>
          ),
        )}
      </Typography>
    </>
  );
}

function Deleted(props: Outcome) {
  const t = useText();
  const count = props.result.changes.filter(
    ({ change, object }) =>
      change === 'kept' && object.kind === 'PersistentVolumeClaim',
  ).length;
  return (
    <>
      <Box mb={2}>
        <Alert severity="success">
          {count > 0
            ? t('repair.deletion.doneKept', { count })
            : t('repair.deletion.done')}
        </Alert>
      </Box>
      <ObjectList of="kept" {...props} />
    </>
  );
}

/** Deletes an app that the plugin created, after a dry run has listed what is destroyed and what is kept. */
export function DeleteDialog(props: { app: AppRef; onClose: () => void }) {
  const {
    app: { cluster, namespace, name },
    onClose,
  } = props;
  const api = useApi(statefulAppsApiRef);
  const t = useText();
  const id = useId();
  const hasOtherClusters = useContext(TargetCluster) !== undefined;
  const [deleteClaims, setDeleteClaims] = useState(false);
  const [deleteSecrets, setDeleteSecrets] = useState(false);
  const [typed, setTyped] = useState('');
  const send = useCallback(
    async (dryRun: boolean, deleteData: boolean) => {
      const result = await api.deleteApp!(
        { cluster, namespace, name },
        { deleteClaims, deleteData, deleteSecrets, dryRun },
      );
      if (!result.failure) return result;
      throw new Error(`${result.failure.message} ${result.failure.next}`);
    },
    [api, cluster, namespace, name, deleteClaims, deleteSecrets],
  );
  const dryRun = useAsync(() => send(true, true), [send]);
  // The result for other choices would show data as kept that is destroyed.
  const preview = dryRun.loading ? undefined : dryRun.value;
  // The typed name accepts only a loss that the dialog shows.
  const showsLoss = Boolean(preview?.loss);
  const [deletion, start] = useAsyncFn(
    () => send(false, showsLoss),
    [send, showsLoss],
  );
  const error = deletion.error ?? dryRun.error;
  const navigate = useNavigate();
  // The entity can go with its app. The app's own page stays, and lists what remains.
  const finish = () => {
    onClose();
    navigate(appPagePath(props.app), { replace: true });
  };
  const unknown = useLostResponse(deletion.error, () =>
    api.getApp({ cluster, namespace, name }).catch(failure => {
      if (failure.statusCode === 404) finish();
    }),
  );
  const title = t('repair.deletion.name', {
    name: hasOtherClusters ? t('board.subtitle', { ...props.app }) : name,
  });
  const heading = (
    <DialogTitle id={id}>
      {title}{' '}
      <Typography component="span" display="block" variant="body2">
        {t('board.subtitle', { cluster, namespace, name })}
      </Typography>
    </DialogTitle>
  );
  const leave = deletion.value ? finish : onClose;
  const close = <Button onClick={leave}>{t('repair.close')}</Button>;
  if (deletion.value) {
    return (
      <Dialog open fullWidth onClose={leave} aria-labelledby={id}>
        {heading}
        <DialogContent dividers>
          <FollowUp tasks={deletion.value.followUp} />
          <Deleted namespace={namespace} result={deletion.value} />
        </DialogContent>
        <DialogActions>{close}</DialogActions>
      </Dialog>
    );
  }
  return (
    <Dialog open fullWidth onClose={onClose} aria-labelledby={id}>
      {heading}
      <DialogContent dividers>
        {error && (
          <Alert severity={unknown ? 'warning' : 'error'}>
            <InlineCode
              text={unknown ?? visibleSentence(errorMessage(error))}
            />
          </Alert>
        )}
        {preview && (
          <Alert severity={preview.loss ? 'warning' : 'info'}>
            {preview.loss ?? t('repair.deletion.noLoss')}
          </Alert>
        )}
        <FormGroup>
          <FormControlLabel
            label={t('repair.deletion.claims')}
            control={
              <Checkbox
                color="primary"
                checked={deleteClaims}
                onChange={(_, isOn) => setDeleteClaims(isOn)}
              />
            }
          />
          <FormControlLabel
            label={t('repair.deletion.secrets')}
            control={
              <Checkbox
                color="primary"
                checked={deleteSecrets}
                onChange={(_, isOn) => setDeleteSecrets(isOn)}
              />
            }
          />
        </FormGroup>
        <FollowUp tasks={preview?.followUp} />
        {dryRun.loading && (
          <LinearProgress aria-label={t('repair.deletion.loading')} />
        )}
        {preview && (
          <>
            <ObjectList of="deleted" namespace={namespace} result={preview} />
            <ObjectList of="kept" namespace={namespace} result={preview} />
          </>
        )}
        <TextField
          id={`${id}-name`}
          fullWidth
          margin="dense"
          variant="outlined"
          autoComplete="off"
          label={t('repair.deletion.confirm', { name })}
          value={typed}
          onChange={({ target }) => setTyped(target.value)}
        />
      </DialogContent>
      <DialogActions>
        {close}
        <Button
          variant="contained"
          color="primary"
          disabled={!preview || typed.trim() !== name || deletion.loading}
          onClick={start}
        >
          {title}
        </Button>
      </DialogActions>
    </Dialog>
  );
}
