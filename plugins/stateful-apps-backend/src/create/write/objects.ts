import {
  keepClaimTemplates,
  KubernetesObject,
} from '@stateful-apps/backstage-plugin-common';
import { KubeObject } from './KubeObject';

/**
 * No object has this version: Kubernetes starts to count above it. With it an
 * API server makes an object, and refuses to change one.
 */
const OF_NONE = '1';

/**
 * An object as it is applied. Where one stands it is meant by its uid, so that
 * another one that has taken its name since is refused. Where none does, one
 * that somebody else has made since is refused as well.
 *
 * @param resourceVersion - the only version that may be changed; left out: any.
 */
export function desiredObject(
  object: KubernetesObject,
  standing: KubeObject | undefined,
  resourceVersion?: string,
): object {
  if (!standing) return createOnly(object);
  const { uid } = standing.metadata;
  const fitting = keepClaimTemplates(object, standing);
  return {
    ...fitting,
    metadata: {
      ...fitting.metadata,
      uid,
      ...(resourceVersion !== undefined && { resourceVersion }),
    },
  };
}

/** An object that is made, and never changes one that stands. */
export function createOnly<T extends { metadata: object }>(object: T): T {
  return {
    ...object,
    metadata: { ...object.metadata, resourceVersion: OF_NONE },
  };
}
