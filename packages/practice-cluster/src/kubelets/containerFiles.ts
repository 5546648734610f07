import { ContainerFiles, Mount } from '../programs/ContainerFiles';
import { Image } from '../programs/Image';
import { Volume } from '../programs/Volume';
import { expandReferences } from './containerEnv';
import { containerLayer } from './containerLayer';
import { PodHost } from './PodHost';

const DATA_SOURCES = ['configMap', 'secret', 'projected'];

/** The file in which a container leaves its termination message. */
export function terminationMessagePath(container: any): string {
  return container.terminationMessagePath ?? '/dev/termination-log';
}

/**
 * The file system of a new container: a fresh layer and fresh image volumes,
 * which go with it, under the pod's own volumes.
 */
export function containerFiles(
  container: any,
  image: Image,
  env: ReadonlyMap<string, string>,
  host: PodHost,
): ContainerFiles {
  const layer = containerLayer(image, host.clock);
  // The container runtime and the kubelet add these to every image.
  layer.makeDirectory('dev/shm');
  layer.write(terminationMessagePath(container).slice(1), new Uint8Array());
  const mounts = new Map<string, Mount>();
  for (const path of image.volumes) {
    mounts.set(path, {
      path,
      volume: new Volume(host.clock),
      subPath: '',
      readOnly: false,
    });
  }
  const sources = new Map<string, any>(
    (host.pod().spec.volumes ?? []).map((source: any) => [source.name, source]),
  );
  for (const mount of container.volumeMounts ?? []) {
    const volume = host.volumes.get(mount.name);
    if (!volume) continue;
    const path = mount.mountPath.replace(/\/+$/, '');
    const subPath = expandReferences(
      mount.subPathExpr ?? mount.subPath ?? '',
      env,
    );
    if (subPath !== '' && volume.kind(subPath) === undefined) {
      volume.makeDirectory(subPath);
    }
    const isData = DATA_SOURCES.some(kind => sources.get(mount.name)?.[kind]);
    mounts.set(path, {
      path,
      // A subPath mount does not receive later changes of the object.
      volume: isData && subPath !== '' ? copyOf(volume, host) : volume,
      subPath,
      readOnly: isData || mount.readOnly === true,
    });
  }
  for (const path of mounts.keys()) layer.makeDirectory(path.slice(1));
  return new ContainerFiles(layer, [...mounts.values()], () =>
    host.machine.disk(),
  );
}

function copyOf(volume: Volume, host: PodHost): Volume {
  const copy = new Volume(host.clock);
  copy.replaceWith(volume);
  return copy;
}
