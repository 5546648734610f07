import { Machine } from '../../kubelets/Machine';
import { Volume } from '../../programs/Volume';
import { KubeObject, ObjectStore } from '../../types';

/** The files of a bound PVC, on whichever node has them. */
export function directoryOf(
  claim: KubeObject,
  store: ObjectStore,
  machines: ReadonlyMap<string, Machine>,
): Volume | undefined {
  const name = claim.spec.volumeName ?? '';
  const spec = store.get('persistentvolumes', undefined, name)?.spec;
  const path = spec?.csi?.volumeHandle ?? spec?.local?.path;
  return [...machines.values()].find(it => it.directory(path))?.directory(path);
}
