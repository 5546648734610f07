import {
  ANNOTATION_CATALOG_INFO,
  ANNOTATION_ENTITY,
  checkEntityRef,
  EntityDescription,
  fields,
  LABEL_MANAGED_BY,
  MANAGED_BY,
  StatefulSetFacts,
} from '../common';

/**
 * The component that a StatefulSet describes, for apps without a
 * catalog-info.yaml in a repository.
 *
 * @returns `undefined` unless this plugin created the StatefulSet, it is linked
 * to a component, and its description is valid.
 */
export function describedEntity(
  statefulSet: Pick<StatefulSetFacts, 'labels' | 'annotations'>,
): { entityRef: string; description: EntityDescription } | undefined {
  const { labels, annotations } = statefulSet;
  const text = annotations[ANNOTATION_CATALOG_INFO];
  const entityRef = annotations[ANNOTATION_ENTITY]?.toLowerCase();
  if (labels[LABEL_MANAGED_BY] !== MANAGED_BY || !text || !entityRef) {
    return undefined;
  }
  if (checkEntityRef(entityRef) || !entityRef.startsWith('component:')) {
    return undefined;
  }
  const parsed = fields.entity.safeParse(parseJson(text));
  return parsed.success ? { entityRef, description: parsed.data } : undefined;
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    // Anyone who can edit the StatefulSet can break the annotation, which is
    // then ignored.
    return undefined;
  }
}
