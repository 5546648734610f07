import { Volume } from '../programs/Volume';
import { Clock, KubeObject, ObjectStore } from '../types';
import { dataVolume } from './dataVolume';
import { MountError } from './MountError';
import { projectedVolume } from './projectedVolume';

/**
 * Brings the files of a running pod's ConfigMaps and Secrets up to date. If the
 * object was deleted, the files stay unchanged.
 */
export function refreshVolumes(
  pod: KubeObject,
  volumes: ReadonlyMap<string, Volume>,
  store: ObjectStore,
  clock: Clock,
): void {
  for (const source of pod.spec.volumes ?? []) {
    const volume = volumes.get(source.name);
    if (!volume) continue;
    const { configMap, secret, projected } = source;
    try {
      if (configMap || secret) {
        const { namespace } = pod.metadata;
        volume.replaceWith(dataVolume(source, namespace, store, clock));
      } else if (projected) {
        volume.replaceWith(projectedVolume(source, pod, store, clock));
      }
    } catch (error) {
      if (!(error instanceof MountError)) throw error;
    }
  }
}
