import { ANNOTATION_ENTITY, LABEL_ENTITY } from '../annotations';
import { annotateCommand } from '../kubernetes/annotateCommand';
import { shellCommand } from '../lib/shell';
import { AdviceSource, AppRef, StatefulSetFacts } from '../model';

const ENTITY_REF = /^(?:([^:/]+):)?(?:([^:/]+)\/)?([^:/]+)$/;

/**
 * Returns `kind:namespace/name` in lower case. The kind defaults to `component`
 * and the namespace to `default`.
 */
function normalize(entityRef: string): string | undefined {
  const match = ENTITY_REF.exec(entityRef.trim());
  if (!match) return undefined;
  const [, kind = 'component', namespace = 'default', name] = match;
  return `${kind}:${namespace}/${name}`.toLowerCase();
}

/**
 * Splits the annotation `stateful-apps.io/entity` into entity references.
 * Commas, semicolons and line breaks separate them. Spaces do so only if every
 * word has a `:` or `/`; other text with spaces, such as a title, is dropped,
 * because its words could give permissions to unrelated entities.
 */
export function splitEntityRefs(annotation: string): string[] {
  const compact = annotation
    .split(/([:/])/)
    .map(part => part.trim())
    .join('');
  return compact.split(/[,;\r\n]/).flatMap(item => {
    const words = item.split(/\s+/).filter(Boolean);
    const isUnambiguous =
      words.length === 1 || words.every(word => /[:/]/.test(word));
    return isUnambiguous ? words : [];
  });
}

/**
 * Whether a StatefulSet is linked to an entity, by annotation (entity
 * references, separated by commas) or by label (`kind.namespace.name`). Only
 * this link gives the entity's owner permissions, so editing an entity cannot
 * take over a workload.
 */
export function pointsBackAt(
  statefulSet: Pick<StatefulSetFacts, 'labels' | 'annotations'>,
  entityRef: string,
): boolean {
  const wanted = normalize(entityRef);
  if (!wanted) return false;
  const annotation = statefulSet.annotations[ANNOTATION_ENTITY] ?? '';
  for (const part of splitEntityRefs(annotation)) {
    if (normalize(part) === wanted) return true;
  }
  const label = statefulSet.labels[LABEL_ENTITY];
  const [kind, namespace] = wanted.split(/[:/]/);
  const name = wanted.slice(kind.length + namespace.length + 2);
  return (
    label !== undefined &&
    label.toLowerCase() === `${kind}.${namespace}.${name}`
  );
}

/**
 * The command that links a StatefulSet to entities. Their owners then get
 * permissions and notifications.
 *
 * @param entityRefs - all entities to link, including those already linked.
 */
export function pointBackCommand(
  app: AppRef & { source?: AdviceSource },
  entityRefs: readonly string[],
): string {
  const mark = `${ANNOTATION_ENTITY}=${entityRefs.join(',')}`;
  return annotateCommand(app, shellCommand`${mark}`);
}
