import {
  ANNOTATION_STATEFULSET,
  KUBERNETES_CLUSTER_ANNOTATION,
} from '../annotations';
import { didYouMean } from '../input/text';
import { AppRef, ClusterStatusView } from '../model';
import { asText } from '../raw/asText';
import { EntityLike } from './EntityLike';
import { StatefulSetReference } from './parseStatefulSetAnnotation';
import { EntitySelection, readAnnotations } from './readAnnotations';
import { matchesReference } from './refersTo';

const CLUSTER_LENGTH = 253;

function describeUnknown(
  cluster: string,
  wanted: EntitySelection,
  known: string[],
): string {
  const shown = asText(cluster, CLUSTER_LENGTH) ?? '';
  const key = wanted.references?.some(it => it.cluster === cluster)
    ? ANNOTATION_STATEFULSET
    : KUBERNETES_CLUSTER_ANNOTATION;
  const hint = didYouMean(cluster, known);
  return hint
    ? `There is no cluster "${shown}" (annotation ${key}).${hint}`
    : `There is no cluster "${shown}" (annotation ${key}), or you may not see it. The fleet page names those that you may see.`;
}

function describeFailed(cluster: string): string {
  return `Cluster "${cluster}" cannot be read, so apps in it may be missing here. The fleet page tells why.`;
}

function describeNotFound(
  { cluster, namespace, name }: StatefulSetReference,
  clusters: readonly ClusterStatusView[],
): string {
  const named = [cluster, namespace, name].filter(Boolean).join('/');
  const partial = clusters.find(
    it =>
      it.name === (cluster ?? it.name) &&
      it.state !== 'failed' &&
      it.notLive.some(
        ({ resource, state }) =>
          resource === 'statefulsets' &&
          (state === 'forbidden' || state === 'failed'),
      ),
  );
  if (partial) {
    return `StatefulSet ${named} was not found, but cluster "${
      partial.name
    }" is only partly readable. ${partial.message ?? ''}`.trim();
  }
  return `StatefulSet ${named} was not found, or you may not see it. Check the name with kubectl get statefulsets -n ${namespace}.`;
}

function searchedClusters(
  { references = [], requirements, cluster }: EntitySelection,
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
  const known = clusters.map(({ name }) => name);
  const wanted = readAnnotations(entity, known);
  const states = new Map(clusters.map(({ name, state }) => [name, state]));
  const empty = searchedClusters(wanted, clusters).filter(
    name => !found.some(app => app.cluster === name),
  );
  const unknown = empty.filter(name => !states.has(name));
  const failed = empty.filter(name => states.get(name) === 'failed');
  const unread = new Set([...unknown, ...failed]);
  const isNoneRead =
    failed.length > 0 && clusters.every(({ name }) => unread.has(name));
  const notFound = (wanted.references ?? []).filter(
    reference =>
      !(reference.cluster ? unread.has(reference.cluster) : isNoneRead) &&
      !found.some(app => matchesReference(reference, app)),
  );
  const sentences = [
    ...unknown.map(name => describeUnknown(name, wanted, known)),
    // In place of no app at all the clusters themselves are shown, with their reasons.
    ...(found.length > 0 ? failed.map(describeFailed) : []),
    ...notFound.map(reference => describeNotFound(reference, clusters)),
  ];
  return [...new Set(sentences)];
}
