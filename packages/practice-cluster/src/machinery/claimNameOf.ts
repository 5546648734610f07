import { KubeObject } from '../types';

/** The PVC behind a pod's volume, also a generic ephemeral one. */
export function claimNameOf(pod: KubeObject, volume: any): string | undefined {
  return volume.ephemeral
    ? `${pod.metadata.name}-${volume.name}`
    : volume.persistentVolumeClaim?.claimName;
}
