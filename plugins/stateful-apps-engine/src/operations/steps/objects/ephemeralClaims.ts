import type { PersistentVolumeClaim } from 'kubernetes-types/core/v1';
import { TemporaryPod } from './temporaryPod';

/** The PVCs that Kubernetes creates for a pod's ephemeral volumes. */
export function ephemeralClaims(
  pod: object,
): Array<PersistentVolumeClaim & { metadata: { name: string } }> {
  const { metadata, spec } = pod as TemporaryPod;
  return (spec.volumes ?? []).flatMap(({ name, ephemeral }) =>
    ephemeral?.volumeClaimTemplate
      ? {
          apiVersion: 'v1',
          kind: 'PersistentVolumeClaim',
          metadata: {
            ...ephemeral.volumeClaimTemplate.metadata,
            name: `${metadata.name}-${name}`,
            namespace: metadata.namespace,
          },
          spec: ephemeral.volumeClaimTemplate.spec,
        }
      : [],
  );
}
