import MenuItem from '@material-ui/core/MenuItem';
import TextField from '@material-ui/core/TextField';

/** A select with help text below it. */
export function ChoiceSelect(props: {
  id: string;
  label: string;
  value: string | undefined;
  choices: Array<{ value: string; label: string }>;
  help?: string;
  isRequired?: boolean;
  error?: string;
  onChange: (value: string) => void;
}) {
  const { id, label, value, choices, help, isRequired, error } = props;
  return (
    <TextField
      select
      fullWidth
      margin="normal"
      id={id}
      label={label}
      value={value ?? ''}
      required={isRequired}
      error={error !== undefined}
      helperText={error ?? help}
      FormHelperTextProps={{ margin: 'dense', style: { marginLeft: 0 } }}
      // Material UI does not link the select to its label.
      SelectProps={{
        SelectDisplayProps: { 'aria-labelledby': `${id}-label ${id}` },
      }}
      onChange={event => props.onChange(event.target.value)}
    >
      {choices.map(choice => (
        <MenuItem key={choice.value} value={choice.value}>
          {choice.label}
        </MenuItem>
      ))}
    </TextField>
  );
}
