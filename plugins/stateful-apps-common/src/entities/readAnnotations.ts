import {
  ANNOTATION_STATEFULSET,
  KUBERNETES_CLUSTER_ANNOTATION,
  KUBERNETES_ID_ANNOTATION,
  KUBERNETES_LABEL_SELECTOR_ANNOTATION,
  KUBERNETES_NAMESPACE_ANNOTATION,
} from '../annotations';
import { didYouMean } from '../input/text';
import { parseLabelSelector } from '../lib/labels';
import { LabelRequirement } from '../model';
import {
  parseStatefulSetAnnotation,
  StatefulSetReference,
} from './parseStatefulSetAnnotation';

/**
 * The fields of a catalog entity that are used. `Entity` of
 * `@backstage/catalog-model` is compatible.
 */
export interface EntityLike {
  kind: string;
  metadata: {
    name: string;
    namespace?: string;
    annotations?: Record<string, string>;
  };
}

/** The selection that an entity's annotations describe. */
export interface EntitySelection {
  annotated: boolean;
  references?: StatefulSetReference[];
  requirements?: LabelRequirement[];
  namespace?: string;
  cluster?: string;
  errors: string[];
}

export function readAnnotations(
  entity: EntityLike,
  clusters?: Iterable<string>,
): EntitySelection {
  const annotations = entity.metadata.annotations ?? {};
  const errors: string[] = [];
  const own = annotations[ANNOTATION_STATEFULSET];
  const selector = annotations[KUBERNETES_LABEL_SELECTOR_ANNOTATION];
  const id = annotations[KUBERNETES_ID_ANNOTATION]?.trim();
  const wanted: EntitySelection = {
    annotated: [own, selector, id].some(value => value !== undefined),
    namespace:
      annotations[KUBERNETES_NAMESPACE_ANNOTATION]?.trim().toLowerCase() ||
      undefined,
    cluster: annotations[KUBERNETES_CLUSTER_ANNOTATION]?.trim() || undefined,
    errors,
  };
  if (own !== undefined) {
    const parsed = parseStatefulSetAnnotation(own, clusters);
    if (parsed.error !== undefined) errors.push(parsed.error);
    else wanted.references = parsed.refs;
  }
  if (selector) {
    const parsed = parseLabelSelector(selector);
    if (parsed.error !== undefined) {
      errors.push(
        `Annotation ${KUBERNETES_LABEL_SELECTOR_ANNOTATION}: ${parsed.error}`,
      );
    } else {
      wanted.requirements = parsed.requirements;
    }
  } else if (id) {
    wanted.requirements = [
      { key: KUBERNETES_ID_ANNOTATION, operator: 'In', values: [id] },
    ];
  }
  return wanted;
}

/**
 * Syntax errors and misspelt keys in an entity's annotations, one message each.
 *
 * @param clusters - Known cluster names, as for `parseStatefulSetAnnotation`.
 */
export function findAnnotationErrors(
  entity: EntityLike,
  clusters?: Iterable<string>,
): string[] {
  const keys = Object.keys(entity.metadata.annotations ?? {});
  const misspelt = keys.includes(ANNOTATION_STATEFULSET)
    ? []
    : keys.flatMap(key => {
        const hint = didYouMean(key, [ANNOTATION_STATEFULSET]);
        return hint ? [`Unknown annotation ${key}.${hint}`] : [];
      });
  return [...misspelt, ...readAnnotations(entity, clusters).errors];
}
