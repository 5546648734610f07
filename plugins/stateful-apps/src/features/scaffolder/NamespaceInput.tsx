import TextField from '@material-ui/core/TextField';
import Autocomplete from '@material-ui/lab/Autocomplete';
import { matchesNamespace } from '@stateful-apps/backstage-plugin-common/internal';
import { useText } from '../../hooks/useText';

/** Free text with suggestions, because a pattern also allows namespaces that are not known yet. */
export function NamespaceInput(props: {
  id: string;
  value: string | undefined;
  names: string[];
  patterns: string[];
  isRequired?: boolean;
  onChange: (value: string | undefined) => void;
}) {
  const { id, value = '', names, patterns, isRequired, onChange } = props;
  const t = useText();
  const isValid = !value || matchesNamespace([...names, ...patterns], value);
  const helpKey = isValid ? 'patternHelp' : 'patternMismatch';
  return (
    <Autocomplete
      freeSolo
      forcePopupIcon
      openOnFocus
      id={id}
      options={names}
      value={value}
      inputValue={value}
      onInputChange={(event, text) => {
        // Autocomplete also calls this without an event when it mounts.
        if (event) onChange(text.trim().toLowerCase() || undefined);
      }}
      renderInput={params => (
        <TextField
          {...params}
          margin="normal"
          label={t('create.place.namespace')}
          required={isRequired}
          error={!isValid}
          helperText={t(`create.place.${helpKey}`, {
            patterns: patterns.join(', '),
          })}
          FormHelperTextProps={{ margin: 'dense', style: { marginLeft: 0 } }}
        />
      )}
    />
  );
}
