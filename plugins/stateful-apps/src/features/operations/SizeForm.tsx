import { makeStyles } from '@material-ui/core/styles';
import TextField from '@material-ui/core/TextField';
import { RepairRequest } from '@stateful-apps/backstage-plugin-common';
import {
  checkQuantity,
  normalizeQuantity,
  takes,
} from '@stateful-apps/backstage-plugin-common/internal';
import { useId, useState } from 'react';
import useDebounce from 'react-use/esm/useDebounce';
import { useText } from '../../hooks/useText';

const useStyles = makeStyles(
  theme => ({
    root: {
      display: 'flex',
      flexWrap: 'wrap',
      alignItems: 'baseline',
      gap: theme.spacing(0, 2),
      marginBottom: theme.spacing(2),
    },
    field: { width: 240 },
  }),
  { name: 'StatefulAppsSizeForm' },
);

/** Each plan is dry-run, so none is requested for half a size. */
const TYPING_PAUSE_MS = 400;

/** The size of a volume operation, and its StorageClass if it creates PVCs. */
export function SizeForm(props: {
  request: Extract<RepairRequest, { size: string }>;
  /** Reports whether the fields still match the request, whose plan is shown. */
  onEdit: (isCurrent: boolean) => void;
  onAsk: (request: RepairRequest) => void;
}) {
  const { request, onEdit, onAsk } = props;
  const classes = useStyles();
  const t = useText();
  const id = useId();
  const asked = {
    size: request.size,
    storageClass: ('storageClass' in request && request.storageClass) || '',
  };
  const [draft, setDraft] = useState(asked);
  const size = normalizeQuantity(draft.size);
  const problem = checkQuantity(size, 'bytes');
  const [isPending, setPending] = useState(false);
  const edit = (change: Partial<typeof draft>) => {
    setDraft({ ...draft, ...change });
    setPending(true);
    onEdit(false);
  };
  const replan = () => {
    if (problem || !isPending) return;
    const storageClass = draft.storageClass.trim().toLowerCase();
    setPending(false);
    onEdit(true);
    onAsk(
      takes(request, 'storageClass')
        ? { ...request, size, storageClass }
        : { ...request, size },
    );
  };
  useDebounce(replan, TYPING_PAUSE_MS, [draft]);
  return (
    <div className={classes.root}>
      <TextField
        id={`${id}-size`}
        margin="dense"
        variant="outlined"
        className={classes.field}
        label={t(`repair.size.${request.repair}`)}
        value={draft.size}
        error={problem !== undefined}
        helperText={problem?.replaceAll('`', '') ?? t('repair.size.help')}
        onChange={({ target }) => edit({ size: target.value })}
      />
      {takes(request, 'storageClass') && (
        <TextField
          id={`${id}-class`}
          margin="dense"
          variant="outlined"
          className={classes.field}
          label={t('repair.size.storageClass')}
          value={draft.storageClass}
          helperText={t('repair.size.storageClassHelp')}
          onChange={({ target }) => edit({ storageClass: target.value })}
        />
      )}
    </div>
  );
}
