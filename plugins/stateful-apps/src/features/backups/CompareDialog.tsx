import Button from '@material-ui/core/Button';
import Checkbox from '@material-ui/core/Checkbox';
import Dialog from '@material-ui/core/Dialog';
import DialogActions from '@material-ui/core/DialogActions';
import DialogContent from '@material-ui/core/DialogContent';
import DialogTitle from '@material-ui/core/DialogTitle';
import FormControlLabel from '@material-ui/core/FormControlLabel';
import { makeStyles } from '@material-ui/core/styles';
import TextField from '@material-ui/core/TextField';
import Typography from '@material-ui/core/Typography';
import {
  AppView,
  BackupsView,
  BackupView,
  RestoreRequest,
} from '@stateful-apps/backstage-plugin-common';
import {
  cleanPrefix,
  isRootPrefix,
} from '@stateful-apps/backstage-plugin-common/internal';
import { useId, useState } from 'react';
import useDebounce from 'react-use/esm/useDebounce';
import { AsyncContent } from '../../components/AsyncContent';
import { useBackupStyles } from '../../components/useBackupStyles';
import { useBackupDiff } from '../../hooks/useBackups';
import { useText } from '../../hooks/useText';
import { fitsOneRestore } from '../../model/backups';
import { formatTime } from '../../model/format';
import { repairName } from '../operations/model/repairName';
import { KeyChanges } from '../operations/restore/KeyChanges';

/** Each comparison makes Consul write a snapshot, so wait until the typing pauses. */
const TYPING_PAUSE_MS = 600;

const useStyles = makeStyles(
  theme => ({
    // A fixed height keeps the filter in place while the list changes.
    paper: { height: 720, fontFamily: theme.typography.fontFamily },
    filters: {
      display: 'flex',
      flexWrap: 'wrap',
      alignItems: 'flex-start',
      gap: theme.spacing(0, 3),
    },
    actions: { padding: theme.spacing(1, 3), flexWrap: 'wrap' },
    problem: { flex: 1 },
  }),
  { name: 'StatefulAppsCompareDialog' },
);

/** Compares a backup with the live cluster, and restores all of it, a prefix or selected keys. */
export function CompareDialog(props: {
  view: AppView;
  backup: BackupView;
  denied: BackupsView['denied'];
  onRestore: (request: RestoreRequest) => void;
  onClose: () => void;
}) {
  const { view, backup, denied, onClose } = props;
  const classes = useStyles();
  const shared = useBackupStyles();
  const t = useText();
  const id = useId();
  const [typed, setTyped] = useState('');
  const [prefix, setPrefix] = useState('');
  const [values, setValues] = useState(false);
  const [keys, setKeys] = useState<string[]>([]);
  const wanted = cleanPrefix(typed);
  useDebounce(
    () => {
      if (wanted === prefix) return;
      setPrefix(wanted);
      // A key that the filter hides must not stay selected.
      setKeys(selected => selected.filter(key => key.startsWith(wanted)));
    },
    TYPING_PAUSE_MS,
    [wanted],
  );
  const answer = useBackupDiff(view, backup.id, { prefix, values });
  const request: RestoreRequest = {
    repair: 'restore',
    backup: backup.id,
    ...(keys.length > 0 ? { keys } : wanted && { prefix: wanted }),
  };
  const canRestore = denied.restore === undefined;
  const fits = fitsOneRestore(request);
  const isRoot = isRootPrefix(typed);
  return (
    <Dialog
      open
      fullWidth
      maxWidth="md"
      classes={{ paper: classes.paper }}
      onClose={onClose}
      aria-labelledby={`${id}-title`}
    >
      <DialogTitle disableTypography>
        <Typography id={`${id}-title`} component="h2" variant="h5">
          {t('backups.diff.title', { time: formatTime(backup.createdAt) })}
        </Typography>
        <span className={shared.note}>
          {t('board.subtitle', { ...view.ref })}
        </span>
      </DialogTitle>
      <DialogContent dividers>
        <div className={classes.filters}>
          <TextField
            id={`${id}-prefix`}
            size="small"
            variant="outlined"
            autoComplete="off"
            label={t('backups.diff.prefix')}
            error={isRoot}
            helperText={t(
              isRoot ? 'backups.diff.rootPrefix' : 'backups.diff.prefixHelp',
            )}
            value={typed}
            onChange={event => setTyped(event.target.value)}
          />
          {denied.download === undefined && (
            <FormControlLabel
              label={t('backups.diff.values')}
              control={
                <Checkbox
                  color="primary"
                  checked={values}
                  onChange={(_, isChecked) => setValues(isChecked)}
                />
              }
            />
          )}
        </div>
        <AsyncContent answer={answer} of="backups.diff">
          {diff => (
            <KeyChanges
              diff={diff}
              firstRows={100}
              onRefresh={answer.retry}
              selection={canRestore ? { keys, onChange: setKeys } : undefined}
            />
          )}
        </AsyncContent>
      </DialogContent>
      <DialogActions className={classes.actions}>
        <span role="status" className={`${classes.problem} ${shared.note}`}>
          {!fits && t('backups.diff.tooMany')}
        </span>
        <Button className={shared.button} onClick={onClose}>
          {t('repair.close')}
        </Button>
        {canRestore && (
          <Button
            variant="contained"
            color="primary"
            className={shared.button}
            disabled={!fits || isRoot}
            onClick={() => props.onRestore(request)}
          >
            {t('repair.opens', { what: repairName(request, view.ref, t) })}
          </Button>
        )}
      </DialogActions>
    </Dialog>
  );
}
