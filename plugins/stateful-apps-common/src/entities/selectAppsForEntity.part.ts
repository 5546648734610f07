import { matchesLabels } from '../labels/matchesLabels';
import { AppRef, StatefulSetFacts } from '../model';
import { EntityLike } from './EntityLike';
import { EntitySelection, readAnnotations } from './readAnnotations';
import { matchesReference } from './refersTo';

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
