import { Volume } from '../programs/Volume';
import { Clock, KubeObject, ObjectStore } from '../types';
import { dataFiles } from './dataFiles';

/** A placeholder, because the API server knows no ServiceAccount tokens. */
const TOKEN = 'service accounts of the practice cluster have no tokens';

/** The API server speaks plain HTTP, so this ConfigMap has no real CA. */
const ROOT_CA = 'kube-root-ca.crt';

/**
 * A projected volume, such as the one with each pod's API credentials. Throws
 * {@link MountError}.
 */
export function projectedVolume(
  source: any,
  pod: KubeObject,
  store: ObjectStore,
  clock: Clock,
): Volume {
  const volume = new Volume(clock);
  const write = (path: string, content: Uint8Array) => {
    const slash = path.lastIndexOf('/');
    if (slash > 0) volume.makeDirectory(path.slice(0, slash));
    volume.write(path, content);
  };
  for (const part of source.projected.sources ?? []) {
    if (part.serviceAccountToken) {
      write(part.serviceAccountToken.path, Buffer.from(TOKEN));
    }
    for (const { path, fieldRef } of part.downwardAPI?.items ?? []) {
      write(path, Buffer.from(fieldOf(pod, fieldRef?.fieldPath)));
    }
    if (part.secret || (part.configMap && part.configMap.name !== ROOT_CA)) {
      const { secret, configMap } = part;
      const files = dataFiles(
        {
          name: source.name,
          ...(secret && { secret: { ...secret, secretName: secret.name } }),
          ...(configMap && { configMap }),
        },
        pod.metadata.namespace,
        store,
      );
      for (const [path, content] of files) write(path, content);
    }
  }
  return volume;
}

function fieldOf(pod: KubeObject, path: string | undefined): string {
  const value = (path ?? '')
    .split('.')
    .reduce<any>((object, key) => object?.[key], pod);
  return typeof value === 'string' ? value : '';
}
