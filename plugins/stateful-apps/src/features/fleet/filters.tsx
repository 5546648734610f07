import TextField from '@material-ui/core/TextField';
import { useState } from 'react';
import { useText } from '../../hooks/useText';
import { useDebounced } from '../../hooks/useDebounced';
import { useFilterStyles } from '../../components/fleet/useFilterStyles';

const ID = 'stateful-apps-namespace';

/** Kubernetes has no longer names. */
const MAX_LENGTH = 63;

/** The filter by namespace: any can be typed, as the rows at hand need not have all. */
export function NamespaceFilter(props: {
  value: string | undefined;
  /** Namespaces of the rows at hand. */
  listed: readonly string[];
  onChange: (value: string | undefined) => void;
}) {
  const { value, listed, onChange } = props;
  const classes = useFilterStyles();
  const t = useText();
  const [typed, setTyped] = useDebounced(value);
  // Rows that are filtered have one namespace only.
  const [known, setKnown] = useState(listed);
  if (!value && listed.join() !== known.join()) setKnown(listed);
  const apply = (text: string) => {
    if (text !== (value ?? '')) onChange(text || undefined);
  };
  return (
    <>
      <TextField
        size="small"
        variant="outlined"
        className={classes.root}
        id={ID}
        label={t('fleet.namespace')}
        placeholder={t('fleet.any')}
        InputLabelProps={{ className: classes.label, shrink: true }}
        inputProps={{ list: `${ID}-known`, maxLength: MAX_LENGTH }}
        value={typed}
        onChange={({ target }) => {
          setTyped(target.value);
          const isWhole = !target.value || known.includes(target.value);
          if (isWhole) apply(target.value);
        }}
        onBlur={() => apply(typed.trim())}
        onKeyDown={({ key }) => {
          if (key === 'Enter') apply(typed.trim());
        }}
      />
      <datalist id={`${ID}-known`}>
        {known.map(name => (
          <option key={name} value={name} />
        ))}
      </datalist>
    </>
  );
}
