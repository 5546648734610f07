import { ANNOTATION_CATALOG_INFO, ANNOTATION_ENTITY } from '../annotations';
import { EntityDescription, StatefulSetFacts } from '../model';
import { checkEntityRef } from './input/checkNames';
import { fields } from './input/fields';
import { LABEL_MANAGED_BY, MANAGED_BY } from './manifests';

/**
 * The component that a StatefulSet describes, for a catalog where no file in a
 * repository does.
 *
 * @returns `undefined` unless the set was created here, points back at a
 * component and has a description that can be read.
 * @public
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
    // Whoever may edit the set may break the annotation; it then describes nothing.
    return undefined;
  }
}
