import {
  ANNOTATION_STATEFULSET,
  AppRef,
  asText,
  ClusterStatusView,
  didYouMean,
  EntityLike,
  EntitySelection,
  findAnnotationErrors,
  KUBERNETES_CLUSTER_ANNOTATION,
  matchesLabels,
  readAnnotations,
  StatefulSetFacts,
  StatefulSetReference,
} from '../common';

function matchesReference(
  reference: StatefulSetReference,
  app: AppRef,
): boolean {
  return (
    reference.name === app.name &&
    reference.namespace === app.namespace &&
    (reference.cluster === undefined || reference.cluster === app.cluster)
  );
}

/** A StatefulSet and its cluster. */
export interface StatefulSetCandidate {
  cluster: string;
  statefulSet: Pick<
    StatefulSetFacts,
    'namespace' | 'name' | 'labels' | 'templateLabels'
  >;
}

/** The apps of an entity. */
export interface EntityApps {
  refs: AppRef[];
  /** Whether the entity has an annotation that names apps at all. */
  annotated: boolean;
  /** One message per invalid annotation. */
  errors: string[];
}

/** Lazy, because only `stateful-apps.io/statefulset` needs the names. */
function* clustersOf(candidates: StatefulSetCandidate[]): Iterable<string> {
  yield* new Set(candidates.map(({ cluster }) => cluster));
}

function isSelected(
  wanted: EntitySelection,
  candidate: StatefulSetCandidate,
): boolean {
  const { cluster, statefulSet } = candidate;
  const { requirements } = wanted;
  if (!requirements) return false;
  if (wanted.cluster !== undefined && wanted.cluster !== cluster) return false;
  if (
    wanted.namespace !== undefined &&
    wanted.namespace !== statefulSet.namespace
  ) {
    return false;
  }
  const selector = { matchExpressions: requirements };
  return (
    matchesLabels(selector, statefulSet.labels) ||
    matchesLabels(selector, statefulSet.templateLabels)
  );
}

/**
 * The apps that an entity selects, by `stateful-apps.io/statefulset` and by the
 * Kubernetes plugin's annotations. The latter match labels of the StatefulSet
 * or its pods; as in that plugin, a label selector takes precedence over the
 * kubernetes-id.
 */
export function selectAppsForEntity(
  entity: EntityLike,
  candidates: Iterable<StatefulSetCandidate>,
): EntityApps {
  const all = [...candidates];
  const wanted = readAnnotations(entity, clustersOf(all));
  const refs: AppRef[] = [];
  if (wanted.annotated) {
    for (const candidate of all) {
      const ref = {
        cluster: candidate.cluster,
        namespace: candidate.statefulSet.namespace ?? '',
        name: candidate.statefulSet.name,
      };
      const isNamed = wanted.references?.some(each =>
        matchesReference(each, ref),
      );
      if (isNamed || isSelected(wanted, candidate)) refs.push(ref);
    }
  }
  return {
    refs,
    annotated: wanted.annotated,
    // Lazy, because the search for misspelt keys costs more than the selection.
    get errors() {
      return findAnnotationErrors(entity, clustersOf(all));
    },
  };
}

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
    : `There is no cluster "${shown}" (annotation ${key}), or you lack permission to view it. The fleet page lists the clusters that you can view.`;
}

function describeFailed(cluster: string): string {
  return `Cluster "${cluster}" cannot be read, so its apps may be missing here. The fleet page shows the cause.`;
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
    return `StatefulSet ${named} was not found, but cluster "${partial.name}" is only partly readable. ${partial.message ?? ''}`.trim();
  }
  return `StatefulSet ${named} was not found, or you lack permission to view it. Check the name with kubectl get statefulsets -n ${namespace}.`;
}

function searchedClusters(
  { references = [], requirements, cluster }: EntitySelection,
  clusters: ReadonlyArray<{ name: string }>,
): string[] {
  const all = clusters.map(({ name }) => name);
  return [
    ...references.flatMap(reference => reference.cluster ?? all),
    ...(requirements ? [cluster ?? all].flat() : []),
  ];
}

/** The clusters in which the entity's annotations can select an app. */
export function clustersOfEntity(
  entity: EntityLike,
  clusters: ReadonlyArray<{ name: string }>,
): string[] {
  const known = clusters.map(({ name }) => name);
  return searchedClusters(readAnnotations(entity, known), clusters);
}

/**
 * One message for each referenced app that was not found, and for each cluster
 * that could not be searched. Next to the apps that were found, these gaps are
 * easy to miss.
 *
 * @param found - the entity's apps, from `selectAppsForEntity`.
 * @param clusters - the clusters that the user can view, each read at least
 * once.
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
    // If no app was found, the page shows the clusters and their errors itself.
    ...(found.length > 0 ? failed.map(describeFailed) : []),
    ...notFound.map(reference => describeNotFound(reference, clusters)),
  ];
  return [...new Set(sentences)];
}
