import TextField from '@material-ui/core/TextField';
import {
  checkQuantity,
  normalizeQuantity,
} from '@stateful-apps/backstage-plugin-common';
import { useText } from '../hooks/useText';
import { ChoiceSelect } from '../components/ChoiceSelect';
import { StorageValue } from './StorageValue';

/** How large each claim is, and who may use it at once. */
export function ClaimFields(props: {
  id: string;
  value: StorageValue;
  onChange: (change: Pick<StorageValue, 'size' | 'accessMode'>) => void;
}) {
  const { id, value, onChange } = props;
  const t = useText();
  const problem = checkQuantity(normalizeQuantity(value.size ?? ''), 'bytes');
  return (
    <>
      <TextField
        fullWidth
        margin="normal"
        id={`${id}_size`}
        label={t('create.storage.size')}
        value={value.size ?? ''}
        error={problem !== undefined}
        helperText={problem ?? t('create.storage.sizeHelp')}
        FormHelperTextProps={{ margin: 'dense', style: { marginLeft: 0 } }}
        onChange={event => onChange({ size: event.target.value })}
      />
      <ChoiceSelect
        id={`${id}_accessMode`}
        label={t('create.storage.accessMode')}
        help=""
        value={value.accessMode}
        choices={[
          {
            value: 'ReadWriteOnce',
            label: t('create.storage.readWriteOnce'),
          },
          {
            value: 'ReadWriteOncePod',
            label: t('create.storage.readWriteOncePod'),
          },
          {
            value: 'ReadWriteMany',
            label: t('create.storage.readWriteMany'),
          },
        ]}
        onChange={accessMode =>
          onChange({ accessMode: accessMode as StorageValue['accessMode'] })
        }
      />
    </>
  );
}
