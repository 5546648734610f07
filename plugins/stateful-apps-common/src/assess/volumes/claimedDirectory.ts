import {
  ClaimedData,
  DataDirectory,
  PodVolumeFacts,
  VolumeMountFacts,
} from '../../model';
import { coveringMount } from './coveringMount';

/**
 * Where on a claim a directory of a pod's container lies.
 *
 * @returns `undefined` where it lies on none.
 * @internal
 */
export function claimedDirectory(
  pod: {
    volumes: readonly PodVolumeFacts[];
    mounts: readonly VolumeMountFacts[];
  },
  directory: DataDirectory,
): Omit<ClaimedData, 'claimUid'> | undefined {
  const mount = coveringMount(pod.mounts, directory);
  const volume = pod.volumes.find(({ name }) => name === mount?.volume);
  if (!mount || !volume?.claimName || mount.subPathPer === 'pod')
    return undefined;
  const { subPath = '', mountPath } = mount;
  const inside = directory.path.slice(mountPath.length);
  const path = `${subPath}/${inside}`.split('/').filter(Boolean).join('/');
  return { claim: volume.claimName, path };
}
