import { FieldExtensionComponentProps } from '@backstage/plugin-scaffolder-react';
import { ClusterChoice } from '@stateful-apps/backstage-plugin-common';
import { useEffect } from 'react';
import { useText } from '../hooks/useText';
import { ChoiceSelect } from '../components/ChoiceSelect';
import { CreateOptionsGate } from '../features/scaffolder/CreateOptionsGate';
import { NamespaceInput } from '../features/scaffolder/NamespaceInput';
import { Place } from './Place';
import { placeFields } from '../features/scaffolder/ClusterNamespacePicker';

/** The cluster and the namespace in which the reader may create an app. */
export function ClusterNamespacePicker(
  props: FieldExtensionComponentProps<Place>,
) {
  return (
    <CreateOptionsGate>
      {clusters => <PlaceSelects {...props} clusters={clusters} />}
    </CreateOptionsGate>
  );
}

function PlaceSelects(
  props: FieldExtensionComponentProps<Place> & { clusters: ClusterChoice[] },
) {
  const { clusters, formData = {}, idSchema, onChange, required } = props;
  const t = useText();
  const fields = placeFields(clusters, formData, t);
  const { cluster, namespace } = formData;
  const choice = clusters.find(({ name }) => name === cluster);

  // Where there is one choice only, nobody is asked for it.
  useEffect(() => {
    const onlyCluster = clusters.length === 1 ? clusters[0].name : undefined;
    const chosen = cluster ?? onlyCluster;
    const target = clusters.find(({ name }) => name === chosen);
    // With patterns, the listed namespaces are not the only choices.
    const offered = target?.namespacePatterns ? [] : target?.namespaces;
    // The only namespace that exists is a better default than one that would be created.
    const obvious =
      offered?.length === 1
        ? offered
        : offered?.filter(({ exists }) => exists !== false);
    const onlyNamespace = obvious?.length === 1 ? obvious[0].name : undefined;
    const next = { cluster: chosen, namespace: namespace ?? onlyNamespace };
    if (next.cluster !== cluster || next.namespace !== namespace) {
      onChange(next);
    }
  }, [clusters, cluster, namespace, onChange]);

  return (
    <>
      <ChoiceSelect
        id={`${idSchema.$id}_cluster`}
        label={t('create.place.cluster')}
        value={cluster}
        isRequired={required}
        onChange={chosen => onChange({ cluster: chosen })}
        {...fields.cluster}
      />
      {choice?.namespacePatterns ? (
        <NamespaceInput
          id={`${idSchema.$id}_namespace`}
          value={namespace}
          names={choice.namespaces.map(({ name }) => name)}
          patterns={choice.namespacePatterns}
          isRequired={required}
          onChange={typed => onChange({ cluster, namespace: typed })}
        />
      ) : (
        <ChoiceSelect
          id={`${idSchema.$id}_namespace`}
          label={t('create.place.namespace')}
          value={namespace}
          isRequired={required}
          onChange={chosen => onChange({ cluster, namespace: chosen })}
          {...fields.namespace}
        />
      )}
    </>
  );
}
