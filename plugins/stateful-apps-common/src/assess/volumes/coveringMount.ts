import { DataDirectory, VolumeMountFacts } from '../../model';

function withSlash(path: string): string {
  return path.endsWith('/') ? path : `${path}/`;
}

function isWithin(path: string, directory: string): boolean {
  return withSlash(path).startsWith(withSlash(directory));
}

/** The deepest mount at or above the data directory. */
function deepestMount(
  mounts: readonly VolumeMountFacts[],
  data: DataDirectory,
): VolumeMountFacts | undefined {
  // Consul's data is its `raft` subdirectory, which may have a mount of its own.
  const path = `${withSlash(data.path)}raft`;
  return mounts
    .filter(
      it => it.container === data.container && isWithin(path, it.mountPath),
    )
    .sort(
      (a, b) => withSlash(b.mountPath).length - withSlash(a.mountPath).length,
    )
    .at(0);
}

/** The mount above the data directory that the image's `VOLUME` hides, or may hide. @internal */
export function hiddenMount(
  mounts: readonly VolumeMountFacts[],
  data: DataDirectory,
): VolumeMountFacts | undefined {
  const { imageVolume } = data;
  if (!imageVolume || !isWithin(data.path, imageVolume.path)) return undefined;
  const mount = deepestMount(mounts, data);
  return mount && !isWithin(mount.mountPath, imageVolume.path)
    ? mount
    : undefined;
}

/** The mount that holds the data, unless the data is certain to be in memory or in the container. @internal */
export function coveringMount(
  mounts: readonly VolumeMountFacts[],
  data: DataDirectory,
): VolumeMountFacts | undefined {
  if (data.inMemory) return undefined;
  if (data.imageVolume?.isCertain && hiddenMount(mounts, data))
    return undefined;
  return deepestMount(mounts, data);
}
