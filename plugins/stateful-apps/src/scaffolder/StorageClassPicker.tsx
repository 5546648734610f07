import { FieldExtensionComponentProps } from '@backstage/plugin-scaffolder-react';
import Typography from '@material-ui/core/Typography';
import { useText } from '../hooks/useText';
import { visibleText } from '../model/text';
import { CreateOptionsGate } from '../features/scaffolder/CreateOptionsGate';
import { readPath } from '../features/scaffolder/readPath';
import { StorageOptions, StorageValue } from './StorageValue';
import { StorageFields } from '../features/scaffolder/StorageClassPicker';

/** Where the data of each identity shall lie, with what each way means for them. */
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
