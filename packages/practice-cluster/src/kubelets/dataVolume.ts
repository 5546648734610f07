import { Volume } from '../programs/Volume';
import { Clock, ObjectStore } from '../types';
import { dataFiles } from './dataFiles';

/**
 * A volume of a ConfigMap's or a Secret's keys: all of them, or those that
 * `items` names under other paths. Throws {@link MountError}.
 */
export function dataVolume(
  source: any,
  namespace: string | undefined,
  store: ObjectStore,
  clock: Clock,
): Volume {
  const volume = new Volume(clock);
  for (const [path, bytes] of dataFiles(source, namespace, store)) {
    const slash = path.lastIndexOf('/');
    if (slash > 0) volume.makeDirectory(path.slice(0, slash));
    volume.write(path, bytes);
  }
  return volume;
}
