import { AppRef, ClusterStatusView } from '../model';
import { asText } from '../raw';
import { EntityLike } from './EntityLike';
import { readAnnotations, Wanted } from './readAnnotations';
import { refersTo } from './refersTo';

const CLUSTER_LENGTH = 253;

function explainCluster(
  name: string,
  clusters: readonly ClusterStatusView[],
): string | undefined {
  const cluster = clusters.find(each => each.name === name);
  if (!cluster) {
    const shown = asText(name, CLUSTER_LENGTH) ?? '';
    return `There is no cluster "${shown}", or you may not see it. The fleet page names those that you may see.`;
  }
  return cluster.state === 'failed'
    ? `Cluster "${name}" cannot be read, so apps in it may be missing here. The fleet page tells why.`
    : undefined;
}

function searchedClusters(
  { references = [], requirements, cluster }: Wanted,
  clusters: readonly ClusterStatusView[],
): string[] {
  const all = clusters.map(({ name }) => name);
  return [
    ...references.flatMap(reference => reference.cluster ?? all),
    ...(requirements ? [cluster ?? all].flat() : []),
  ];
}

/**
 * What an entity's annotations name and was not found, and the clusters in which
 * it could not be looked for, a sentence for each: beside the apps that were
 * found, nobody would miss it.
 *
 * @param found - the apps of the entity, as `selectAppsForEntity` gives them.
 * @param clusters - all that the reader may see, each read once at least.
 * @public
 */
export function explainMissingApps(
  entity: EntityLike,
  found: readonly AppRef[],
  clusters: readonly ClusterStatusView[],
): string[] {
  const wanted = readAnnotations(entity);
  const { references = [] } = wanted;
  const notFound = references
    .filter(reference => !found.some(app => refersTo(reference, app)))
    .filter(({ cluster }) => !cluster || !explainCluster(cluster, clusters))
    .map(({ cluster, namespace, name }) => {
      const named = [cluster, namespace, name].filter(Boolean).join('/');
      return `StatefulSet ${named} was not found, or you may not see it. Check the name with kubectl get statefulsets -n ${namespace}.`;
    });
  const unread = searchedClusters(wanted, clusters)
    .filter(name => !found.some(app => app.cluster === name))
    .flatMap(name => explainCluster(name, clusters) ?? []);
  return [...new Set([...unread, ...notFound])];
}
