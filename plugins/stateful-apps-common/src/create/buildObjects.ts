import type { PersistentVolumeClaim, Volume } from 'kubernetes-types/core/v1';
import { PersistenceOptions } from '../model';
import { BuildContext } from './buildContext';

/**
 * The volume of an identity's data: an entry of the pod's volumes or a claim
 * template, or neither.
 *
 * @internal
 */
export function buildVolume(
  context: BuildContext,
  name: string,
  persistence: PersistenceOptions,
  /** On claims, beside what all that is created has. */
  labels: Record<string, string> = {},
): { volumes: Volume[]; claimTemplates: PersistentVolumeClaim[] } {
  if (persistence.type === 'none') return { volumes: [], claimTemplates: [] };
  if (persistence.type === 'emptyDir') {
    return { volumes: [{ name, emptyDir: {} }], claimTemplates: [] };
  }
  const { storageClass, size, accessMode } = persistence;
  return {
    volumes: [],
    claimTemplates: [
      {
        // The API server adds these two; without them each apply would change the set.
        apiVersion: 'v1',
        kind: 'PersistentVolumeClaim',
        metadata: {
          name,
          ...context.claimMarks,
          labels: { ...context.claimMarks.labels, ...labels },
        },
        spec: {
          accessModes: [accessMode],
          ...(storageClass !== undefined && { storageClassName: storageClass }),
          resources: { requests: { storage: size } },
        },
      },
    ],
  };
}
