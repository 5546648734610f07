import { claimNameOf } from '../machinery/claimNameOf';
import { Volume } from '../programs/Volume';
import { Clock, KubeObject, ObjectStore } from '../types';
import { dataVolume } from './dataVolume';
import { Machine } from './Machine';
import { MountError } from './MountError';
import { projectedVolume } from './projectedVolume';

/** Where a node keeps what belongs to its pods. */
export const PODS_DIRECTORY = '/var/lib/kubelet/pods/';

/** Directory of a pod's emptyDirs on its node. */
export function podDirectory(uid: string): string {
  return `${PODS_DIRECTORY}${uid}/`;
}

/**
 * The pod's volumes by their names. Throws {@link MountError} while one of them
 * is unavailable.
 */
export function podVolumes(
  pod: KubeObject,
  machine: Machine,
  store: ObjectStore,
  clock: Clock,
): Map<string, Volume> {
  const volumes = new Map<string, Volume>();
  for (const source of pod.spec.volumes ?? []) {
    volumes.set(source.name, mount(source, pod, machine, store, clock));
  }
  return volumes;
}

function mount(
  source: any,
  pod: KubeObject,
  machine: Machine,
  store: ObjectStore,
  clock: Clock,
): Volume {
  const { namespace, uid } = pod.metadata;
  if (source.emptyDir) {
    return machine.makeDirectory(
      `${podDirectory(uid)}volumes/kubernetes.io~empty-dir/${source.name}`,
    );
  }
  if (source.hostPath) {
    const { path, type = '' } = source.hostPath;
    const found = machine.directory(path);
    if (!found && type === 'Directory') {
      throw new MountError(
        `MountVolume.SetUp failed for volume "${source.name}" : hostPath type check failed: ${path} is not a directory`,
      );
    }
    return found ?? machine.makeDirectory(path);
  }
  const claim = claimNameOf(pod, source);
  if (claim) return mountClaim(claim, pod, machine, store);
  if (source.configMap || source.secret) {
    return dataVolume(source, namespace, store, clock);
  }
  if (source.projected) return projectedVolume(source, pod, store, clock);
  const kind = Object.keys(source).find(key => key !== 'name') ?? 'unknown';
  throw new MountError(
    `MountVolume.SetUp failed for volume "${source.name}" : no volume plugin for ${kind} in the practice cluster; use emptyDir, hostPath, persistentVolumeClaim, configMap, secret or projected`,
  );
}

function mountClaim(
  claimName: string,
  pod: KubeObject,
  machine: Machine,
  store: ObjectStore,
): Volume {
  const claim = store.get(
    'persistentvolumeclaims',
    pod.metadata.namespace,
    claimName,
  );
  const volumeName = claim?.spec.volumeName;
  const volume =
    volumeName && store.get('persistentvolumes', undefined, volumeName);
  if (!claim || !volume || claim.status?.phase !== 'Bound') {
    throw new MountError(
      `error getting PVC "${pod.metadata.namespace}/${claimName}": PVC is not bound`,
    );
  }
  const path =
    volume.spec.csi?.volumeHandle ??
    volume.spec.local?.path ??
    volume.spec.hostPath?.path;
  const directory = path && machine.directory(path);
  if (!directory) {
    throw new MountError(
      `MountVolume.NewMounter initialization failed for volume "${volumeName}" : path "${path}" does not exist`,
    );
  }
  return directory;
}
