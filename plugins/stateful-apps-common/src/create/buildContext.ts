import {
  ANNOTATION_CATALOG_INFO,
  ANNOTATION_ENTITY,
  ANNOTATION_OWNER,
  KUBERNETES_ID_ANNOTATION,
  LABEL_ENTITY,
  LABEL_INSTANCE,
  LABEL_MANAGED_BY,
  MANAGED_BY,
} from '../annotations';
import { AppOptions, CreateAppRequest } from '../model';
import { LABEL_NAME } from './manifests';

const ENTITY_REF = /^([^:/]+):([^:/]+)\/([^:/]+)$/;
const LABEL_LENGTH = 63;

type Texts = Record<string, string>;

/** Labels and annotations of one object. Empty annotations are omitted. */
interface Marks {
  labels: Texts;
  annotations?: Texts;
}

/** What the objects of one app have in common. */
export interface BuildContext {
  name: string;
  namespace: string;
  /** The pod selector of the StatefulSet and its Services. Immutable. */
  selector: { app: string };
  /** On every object and on pods. */
  labels: Texts;
  /** On PVC templates, which are immutable. */
  claimMarks: Marks;
  /** On the StatefulSet, including the link to its entity. */
  setMarks: Marks;
  /** The metadata of an object with this name. */
  meta(name: string): Marks & { name: string; namespace: string };
}

/**
 * The entity's labels and annotations: for all objects, and for the StatefulSet
 * only.
 */
interface EntityMarks {
  labels: Texts;
  annotations: Texts;
  setLabels: Texts;
  setAnnotations: Texts;
}

function entityMarks({
  entityRef,
  entity,
}: CreateAppRequest): EntityMarks | undefined {
  const [, kind, namespace, name] = ENTITY_REF.exec(entityRef ?? '') ?? [];
  if (entityRef === undefined || kind === undefined) return undefined;
  const label = `${kind}.${namespace}.${name}`.toLowerCase();
  return {
    labels: { [KUBERNETES_ID_ANNOTATION]: name },
    // If the reference is too long for a label, the annotation is enough.
    setLabels: label.length <= LABEL_LENGTH ? { [LABEL_ENTITY]: label } : {},
    annotations: {
      [ANNOTATION_ENTITY]: entityRef.toLowerCase(),
      ...(entity && { [ANNOTATION_OWNER]: entity.owner.toLowerCase() }),
    },
    setAnnotations: entity
      ? { [ANNOTATION_CATALOG_INFO]: JSON.stringify(entity) }
      : {},
  };
}

export function buildContext(
  request: CreateAppRequest,
  kind: AppOptions['kind'],
): BuildContext {
  const { name, namespace } = request.ref;
  const entity = entityMarks(request);
  const annotations = entity && { annotations: entity.annotations };
  const claimLabels = {
    app: name,
    [LABEL_NAME]: kind,
    [LABEL_INSTANCE]: name,
    [LABEL_MANAGED_BY]: MANAGED_BY,
  };
  const labels = { ...claimLabels, ...entity?.labels };
  return {
    name,
    namespace,
    selector: { app: name },
    labels,
    claimMarks: { labels: claimLabels, ...annotations },
    setMarks: {
      labels: { ...labels, ...entity?.setLabels },
      ...(entity && {
        annotations: { ...entity.annotations, ...entity.setAnnotations },
      }),
    },
    meta: (object: string) => ({
      name: object,
      namespace,
      labels,
      ...annotations,
    }),
  };
}
