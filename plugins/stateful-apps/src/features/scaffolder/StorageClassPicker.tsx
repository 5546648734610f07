import { FieldExtensionComponentProps } from '@backstage/plugin-scaffolder-react';
import FormControl from '@material-ui/core/FormControl';
import FormHelperText from '@material-ui/core/FormHelperText';
import FormLabel from '@material-ui/core/FormLabel';
import RadioGroup from '@material-ui/core/RadioGroup';
import TextField from '@material-ui/core/TextField';
import Typography from '@material-ui/core/Typography';
import { ClusterChoice } from '@stateful-apps/backstage-plugin-common';
import { useEffect } from 'react';
import { ChoiceSelect } from '../../components/ChoiceSelect';
import { RadioChoice } from '../../components/RadioChoice';
import { useText } from '../../hooks/useText';
import { visibleText } from '../../model/text';
import { CreateOptionsGate } from './CreateOptionsGate';
import { sizeProblem } from './problems';
import { isRendered, readPath } from './readPath';
import { StorageChoice, storageChoices, storageKey } from './storageChoices';
import { StorageOptions, StorageValue } from './values';

/** The size and access mode of each PVC. */
export function ClaimFields(props: {
  id: string;
  value: StorageValue;
  isDetailed: boolean;
  onChange: (change: Pick<StorageValue, 'size' | 'accessMode'>) => void;
}) {
  const { id, value, isDetailed, onChange } = props;
  const t = useText();
  const problem = sizeProblem(value);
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
      {isDetailed && (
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
      )}
    </>
  );
}

const ALL_TYPES = ['claim', 'emptyDir', 'none'] as const;

/** The storage options of one cluster. */
export function StorageFields(
  props: FieldExtensionComponentProps<StorageValue, StorageOptions> & {
    cluster: ClusterChoice;
  },
) {
  const { cluster, formData = {}, idSchema, onChange, required } = props;
  const t = useText();
  const {
    types = ALL_TYPES,
    size = '1Gi',
    detailsField,
  } = props.uiSchema['ui:options'] ?? {};
  const isDetailed =
    !detailsField ||
    Boolean(readPath(props.formContext?.formData, detailsField));
  const choices = storageChoices(cluster, types, t);
  const key = storageKey(formData);
  const chosen = choices.find(choice => choice.key === key);

  const meaningOf = (choice: StorageChoice) => {
    // StorageClasses are not listed for a rendered app, so no permission is missing.
    if (choice.type === 'claim' && isRendered(props)) return undefined;
    return (
      (isDetailed && choice === chosen && choice.details) || choice.meaning
    );
  };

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
      {types.includes('claim') && (
        <FormHelperText>
          {t(
            cluster.storageClasses?.length === 0
              ? 'create.storage.noClass'
              : 'create.storage.claimMeaning',
          )}
        </FormHelperText>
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
            meaning={meaningOf(choice) ?? ''}
          />
        ))}
      </RadioGroup>
      {formData.type === 'claim' && (
        <ClaimFields
          id={idSchema.$id}
          value={formData}
          isDetailed={isDetailed}
          onChange={change => onChange({ ...formData, ...change })}
        />
      )}
    </FormControl>
  );
}

/**
 * Picks where each replica stores its data, and explains each option's
 * durability.
 */
export function StorageClassPicker(
  props: FieldExtensionComponentProps<StorageValue, StorageOptions>,
) {
  const t = useText();
  const options = props.uiSchema['ui:options'];
  const path = options?.clusterField ?? 'place.cluster';
  const name = readPath(props.formContext?.formData, path);
  if (typeof name !== 'string') {
    return (
      <Typography variant="body2">{t('create.storage.pickPlace')}</Typography>
    );
  }
  if (isRendered(props)) {
    const {
      formData: { storageClass, ...value } = {},
      idSchema,
      onChange,
    } = props;
    return (
      <>
        <StorageFields
          {...props}
          cluster={{ name, namespaces: [] }}
          formData={value}
          onChange={next =>
            onChange(next?.type === 'claim' ? { ...next, storageClass } : next)
          }
        />
        {value.type === 'claim' && (
          <TextField
            id={`${idSchema.$id}_storageClass`}
            fullWidth
            margin="normal"
            label={t('create.storage.typedClass')}
            value={storageClass ?? ''}
            onChange={({ target }) =>
              onChange({
                ...value,
                storageClass: target.value.trim() || undefined,
              })
            }
          />
        )}
      </>
    );
  }
  return (
    <CreateOptionsGate>
      {clusters => {
        const cluster = clusters.find(it => it.name === name);
        if (!cluster) {
          return (
            <Typography variant="body2" role="alert">
              {t('create.storage.otherPlace', { name: visibleText(name) })}
            </Typography>
          );
        }
        return <StorageFields {...props} cluster={cluster} />;
      }}
    </CreateOptionsGate>
  );
}
