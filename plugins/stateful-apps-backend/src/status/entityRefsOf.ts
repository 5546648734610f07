import { parseEntityRef, stringifyEntityRef } from '@backstage/catalog-model';
import {
  ANNOTATION_ENTITY,
  LABEL_ENTITY,
} from '@stateful-apps/backstage-plugin-common';
import {
  pointsBackAt,
  splitEntityRefs,
  StatefulSetFacts,
} from '@stateful-apps/backstage-plugin-common/internal';

const MAX_ENTITIES = 20;

/** These kinds have no owner, and a notification to one goes straight to its members. */
const PEOPLE = /^(?:group|user):/;

/**
 * References of the entities that a StatefulSet links to, whether they exist or
 * not.
 */
export function entityRefsOf(
  statefulSet: Pick<StatefulSetFacts, 'labels' | 'annotations'>,
): string[] {
  const annotation = statefulSet.annotations[ANNOTATION_ENTITY] ?? '';
  const [kind, namespace, ...name] = (
    statefulSet.labels[LABEL_ENTITY] ?? ''
  ).split('.');
  const named = [
    // Parsing an absent label would throw, which is costly in every assessment.
    ...(kind ? [`${kind}:${namespace}/${name.join('.')}`] : []),
    ...splitEntityRefs(annotation),
  ];
  const refs = new Set<string>();
  for (const text of named.slice(0, MAX_ENTITIES)) {
    const ref = normalize(text);
    if (!ref || PEOPLE.test(ref)) continue;
    if (pointsBackAt(statefulSet, ref)) refs.add(ref);
  }
  return [...refs];
}

function normalize(text: string): string | undefined {
  try {
    return stringifyEntityRef(
      parseEntityRef(text.trim(), { defaultKind: 'component' }),
    );
  } catch {
    // An invalid reference must not grant any permission.
    return undefined;
  }
}
