import Button from '@material-ui/core/Button';
import { makeStyles } from '@material-ui/core/styles';
import TextField from '@material-ui/core/TextField';
import { RepairRequest } from '@stateful-apps/backstage-plugin-common';
import {
  checkQuantity,
  normalizeQuantity,
} from '@stateful-apps/backstage-plugin-common/internal';
import { FormEvent, useId, useState } from 'react';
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
    button: { textTransform: 'none' },
  }),
  { name: 'StatefulAppsSizeForm' },
);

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
  const edit = (change: Partial<typeof draft>) => {
    const next = { ...draft, ...change };
    setDraft(next);
    onEdit(
      next.size === asked.size && next.storageClass === asked.storageClass,
    );
  };
  const submit = (event: FormEvent) => {
    event.preventDefault();
    if (problem) return;
    const storageClass = draft.storageClass.trim().toLowerCase();
    setDraft({ size, storageClass });
    onEdit(true);
    onAsk(
      request.repair === 'add-storage'
        ? { ...request, size, storageClass }
        : { ...request, size },
    );
  };
  return (
    <form className={classes.root} onSubmit={submit}>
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
      {request.repair === 'add-storage' && (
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
      <Button
        type="submit"
        variant="outlined"
        color="primary"
        className={classes.button}
        disabled={problem !== undefined}
      >
        {t('repair.size.review')}
      </Button>
    </form>
  );
}
