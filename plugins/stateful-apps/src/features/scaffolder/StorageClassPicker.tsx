import { FieldExtensionComponentProps } from '@backstage/plugin-scaffolder-react';
import FormControl from '@material-ui/core/FormControl';
import FormHelperText from '@material-ui/core/FormHelperText';
import FormLabel from '@material-ui/core/FormLabel';
import RadioGroup from '@material-ui/core/RadioGroup';
import { ClusterChoice } from '@stateful-apps/backstage-plugin-common';
import { useEffect } from 'react';
import { useText } from '../../hooks/useText';
import { visibleText } from '../../model/text';
import { ClaimFields } from '../../scaffolder/ClaimFields';
import { RadioChoice } from '../../components/RadioChoice';
import { StorageChoice, storageChoices, storageKey } from './storageChoices';
import { StorageOptions, StorageValue } from '../../scaffolder/StorageValue';

const ALL_TYPES = ['claim', 'emptyDir', 'none'] as const;

/** The ways to keep data in one cluster. */
export function StorageFields(
  props: FieldExtensionComponentProps<StorageValue, StorageOptions> & {
    cluster: ClusterChoice;
  },
) {
  const { cluster, formData = {}, idSchema, onChange, required } = props;
  const t = useText();
  const { types = ALL_TYPES, size = '1Gi' } =
    props.uiSchema['ui:options'] ?? {};
  const choices = storageChoices(cluster, types, t);
  const key = storageKey(formData);
  const chosen = choices.find(choice => choice.key === key);

  const choose = (choice: StorageChoice) =>
    onChange(
      choice.type === 'claim'
        ? {
            type: 'claim',
            ...(choice.storageClass && { storageClass: choice.storageClass }),
            size: formData.size ?? size,
            accessMode: formData.accessMode ?? 'ReadWriteOnce',
          }
        : { type: choice.type },
    );

  useEffect(() => {
    if (key === undefined && choices.length > 0) choose(choices[0]);
  });

  return (
    <FormControl component="fieldset" margin="normal" required={required}>
      <FormLabel component="legend">{t('create.storage.title')}</FormLabel>
      {types.includes('claim') && cluster.storageClasses?.length === 0 && (
        <FormHelperText>{t('create.storage.noClass')}</FormHelperText>
      )}
      {key !== undefined && !chosen && (
        <FormHelperText error role="alert">
          {t('create.storage.gone', {
            name: visibleText(formData.storageClass ?? key),
            cluster: visibleText(cluster.title ?? cluster.name),
          })}
        </FormHelperText>
      )}
      <RadioGroup
        name={idSchema.$id}
        value={key ?? ''}
        onChange={(_, next) => {
          const choice = choices.find(it => it.key === next);
          if (choice) choose(choice);
        }}
      >
        {choices.map(choice => (
          <RadioChoice
            key={choice.key}
            value={choice.key}
            label={choice.label}
            meaning={choice.meaning}
          />
        ))}
      </RadioGroup>
      {formData.type === 'claim' && (
        <ClaimFields
          id={idSchema.$id}
          value={formData}
          onChange={change => onChange({ ...formData, ...change })}
        />
      )}
    </FormControl>
  );
}
