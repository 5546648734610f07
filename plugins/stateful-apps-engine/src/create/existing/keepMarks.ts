import {
  ANNOTATION_CATALOG_INFO,
  ANNOTATION_CREATED_BY,
  ANNOTATION_DEFAULTS,
  ANNOTATION_ENTITY,
  ANNOTATION_EXPECTED_OWNER,
  ANNOTATION_OWNER,
  AppManifests,
  KUBERNETES_ID_ANNOTATION,
  LABEL_ENTITY,
  SetObject,
} from '../../common';

const MARKS = {
  labels: [KUBERNETES_ID_ANNOTATION],
  annotations: [ANNOTATION_ENTITY, ANNOTATION_OWNER, ANNOTATION_CREATED_BY],
};
const SET_MARKS = {
  labels: [LABEL_ENTITY],
  annotations: [
    ANNOTATION_CATALOG_INFO,
    ANNOTATION_EXPECTED_OWNER,
    ANNOTATION_DEFAULTS,
  ],
};

type Marked = Partial<Record<keyof typeof MARKS, Record<string, string>>>;

function copy(target: Marked, live: Marked = {}, marks = MARKS): void {
  for (const field of ['labels', 'annotations'] as const) {
    for (const key of marks[field]) {
      const value = live[field]?.[key];
      // A rerun may change the description of its component.
      if (key === ANNOTATION_CATALOG_INFO && target[field]?.[key]) continue;
      if (value) target[field] = { ...target[field], [key]: value };
    }
  }
}

/** Gives manifests the app's own link to the catalog and its ownership, which no change may alter. */
export function keepMarks(
  { objects, secrets }: AppManifests,
  live: SetObject,
): void {
  for (const secret of secrets) copy(secret, live.metadata);
  for (const object of objects) {
    copy(object.metadata, live.metadata);
    if (object.kind !== 'StatefulSet') continue;
    copy(object.metadata, live.metadata, SET_MARKS);
    copy(object.spec!.template.metadata!, live.spec!.template.metadata);
  }
}
