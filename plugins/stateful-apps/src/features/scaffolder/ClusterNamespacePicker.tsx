import { ClusterChoice } from '@stateful-apps/backstage-plugin-common';
import { Translate } from '../../translations/Translate';
import { visibleText } from '../../model/text';
import { Place } from '../../scaffolder/Place';

/** A choice of one field with its words. */
interface SelectModel {
  choices: Array<{ value: string; label: string }>;
  help: string;
}

/** What the two selects of a place offer, and what the present choice means. */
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
      choices: withPresent(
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
      choices: withPresent(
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

/** What was chosen before stays in sight where it is no longer offered. */
function withPresent(
  choices: SelectModel['choices'],
  present: string | undefined,
  t: Translate,
): SelectModel['choices'] {
  if (!present || choices.some(({ value }) => value === present)) {
    return choices;
  }
  const name = visibleText(present);
  return [
    ...choices,
    { value: present, label: t('create.place.gone', { name }) },
  ];
}
