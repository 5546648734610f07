import { FieldExtensionComponentProps } from '@backstage/plugin-scaffolder-react';
import TextField from '@material-ui/core/TextField';
import { ClusterChoice } from '@stateful-apps/backstage-plugin-common';
import { useEffect } from 'react';
import { ChoiceSelect } from '../../components/ChoiceSelect';
import { useText } from '../../hooks/useText';
import { visibleText } from '../../model/text';
import { Translate } from '../../translations/Translate';
import { CreateOptionsGate } from './CreateOptionsGate';
import { NamespaceInput } from './NamespaceInput';
import { isRendered } from './readPath';
import { Place } from './values';

/** The options and help text of a select. */
interface SelectModel {
  choices: Array<{ value: string; label: string }>;
  help: string;
}

/** The options and help text of the cluster and namespace selects. */
export function placeFields(
  clusters: ClusterChoice[],
  place: Place,
  t: Translate,
): { cluster: SelectModel; namespace: SelectModel } {
  const cluster = clusters.find(({ name }) => name === place.cluster);
  const namespaces = cluster?.namespaces ?? [];
  const namespace = namespaces.find(({ name }) => name === place.namespace);
  return {
    cluster: {
      choices: withCurrent(
        clusters.map(({ name, title }) => ({
          value: name,
          label: visibleText(title ? `${title} (${name})` : name),
        })),
        place.cluster,
        t,
      ),
      help: cluster ? nodesHelp(cluster, t) : t('create.place.clusterHelp'),
    },
    namespace: {
      choices: withCurrent(
        namespaces.map(({ name, exists }) => ({
          value: name,
          label:
            exists === false ? t('create.place.namespaceNew', { name }) : name,
        })),
        place.namespace,
        t,
      ),
      help: namespaceHelp(cluster, namespace?.exists, t),
    },
  };
}

function nodesHelp({ schedulableNodes }: ClusterChoice, t: Translate): string {
  return schedulableNodes === undefined
    ? t('create.place.nodesUnknown')
    : t('create.place.nodes', { count: schedulableNodes });
}

function namespaceHelp(
  cluster: ClusterChoice | undefined,
  exists: boolean | undefined,
  t: Translate,
): string {
  if (!cluster) return t('create.place.chooseCluster');
  if (cluster.namespaces.length === 0) return t('create.place.noNamespaces');
  if (exists === false) return t('create.place.namespaceNewHelp');
  return t('create.place.namespaceHelp');
}

/** Keeps the current value visible if it is no longer offered. */
function withCurrent(
  choices: SelectModel['choices'],
  current: string | undefined,
  t: Translate,
): SelectModel['choices'] {
  if (!current || choices.some(({ value }) => value === current)) {
    return choices;
  }
  const name = visibleText(current);
  return [
    ...choices,
    { value: current, label: t('create.place.gone', { name }) },
  ];
}

/** Picks a cluster and namespace in which the user may create an app. */
export function ClusterNamespacePicker(
  props: FieldExtensionComponentProps<Place>,
) {
  if (isRendered(props)) return <TypedPlace {...props} />;
  return (
    <CreateOptionsGate>
      {clusters => <PlaceSelects {...props} clusters={clusters} />}
    </CreateOptionsGate>
  );
}

/** A rendered app can be for a cluster and namespace that Backstage has no access to. */
function TypedPlace({
  formData = {},
  idSchema,
  onChange,
  required,
}: FieldExtensionComponentProps<Place>) {
  const t = useText();
  return (
    <>
      {(['cluster', 'namespace'] as const).map(name => (
        <TextField
          key={name}
          id={`${idSchema.$id}_${name}`}
          fullWidth
          margin="normal"
          required={required}
          label={t(`create.place.${name}`)}
          value={formData[name] ?? ''}
          onChange={({ target }) =>
            onChange({
              ...formData,
              [name]:
                name === 'cluster'
                  ? target.value.trim()
                  : target.value.trim().toLowerCase(),
            })
          }
        />
      ))}
    </>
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

  // Preselect the obvious choice, if there is one.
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
