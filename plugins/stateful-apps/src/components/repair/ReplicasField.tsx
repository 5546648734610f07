import TextField from '@material-ui/core/TextField';
import { makeStyles } from '@material-ui/core/styles';
import { useId, useState } from 'react';
import { useText } from '../../hooks/useText';
import { MAX_REPLICAS } from '../../viewModel/draftQuestion';

const useStyles = makeStyles(
  theme => ({ root: { marginBottom: theme.spacing(2) } }),
  { name: 'StatefulAppsReplicasField' },
);

/** The size that is wanted; `undefined` for what is none. */
export function ReplicasField(props: {
  replicas: number;
  onChange: (replicas: number | undefined) => void;
}) {
  const classes = useStyles();
  const t = useText();
  const id = useId();
  const [text, setText] = useState(String(props.replicas));
  const isSize = (value: string) =>
    /^\d+$/.test(value) && Number(value) <= MAX_REPLICAS;
  return (
    <TextField
      id={id}
      type="number"
      margin="dense"
      className={classes.root}
      variant="outlined"
      label={t('repair.replicas')}
      value={text}
      error={!isSize(text)}
      helperText={t('repair.replicasHelp', { most: String(MAX_REPLICAS) })}
      inputProps={{ min: 0, max: MAX_REPLICAS }}
      onChange={({ target: { value } }) => {
        setText(value);
        props.onChange(isSize(value) ? Number(value) : undefined);
      }}
    />
  );
}
