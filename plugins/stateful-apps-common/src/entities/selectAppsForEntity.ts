import {
  ANNOTATION_STATEFULSET,
  KUBERNETES_CLUSTER_ANNOTATION,
} from '../annotations';
import { didYouMean } from '../input/text';
import { asText } from '../lib/json';
import { matchesLabels } from '../lib/labels';
import { AppRef, ClusterStatusView, StatefulSetFacts } from '../model';
import { StatefulSetReference } from './parseStatefulSetAnnotation';
import {
  EntityLike,
  EntitySelection,
  readAnnotations,
} from './readAnnotations';

/** @internal */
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

/** A StatefulSet and the cluster in which it is. @public */
export interface StatefulSetCandidate {
  cluster: string;
  statefulSet: Pick<
    StatefulSetFacts,
    'namespace' | 'name' | 'labels' | 'templateLabels'
  >;
}

/** The apps of an entity. @public */
export interface EntityApps {
  refs: AppRef[];
  /** Whether the entity has an annotation that names apps at all. */
  annotated: boolean;
  /** What is wrong with its annotations, each one a sentence. */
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
 * The apps that an entity's annotations name: ours
 * (`stateful-apps.io/statefulset`), and plugin-kubernetes' own, which select
 * by labels of the StatefulSet or of its pods; there a label selector goes
 * before the kubernetes-id, as in plugin-kubernetes.
 *
 * @public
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
  return { refs, annotated: wanted.annotated, errors: wanted.errors };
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
