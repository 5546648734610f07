import { ObjectStore } from '../types';
import { MountError } from './MountError';

/**
 * The files of a ConfigMap or a Secret in a volume, by their paths. Throws
 * {@link MountError}.
 */
export function dataFiles(
  source: any,
  namespace: string | undefined,
  store: ObjectStore,
): Map<string, Uint8Array> {
  const isSecret = source.secret !== undefined;
  const { optional, items, ...rest } = source.secret ?? source.configMap;
  const kind = isSecret ? 'secret' : 'configmap';
  const name = isSecret ? rest.secretName : rest.name;
  const object = store.get(`${kind}s`, namespace, name);
  const failed = `MountVolume.SetUp failed for volume "${source.name}" : `;
  if (!object && optional !== true) {
    throw new MountError(`${failed}${kind} "${name}" not found`);
  }
  const data = new Map<string, Uint8Array>();
  for (const [key, text] of Object.entries(object?.data ?? {})) {
    data.set(key, Buffer.from(String(text), isSecret ? 'base64' : 'utf8'));
  }
  for (const [key, text] of Object.entries(object?.binaryData ?? {})) {
    data.set(key, Buffer.from(String(text), 'base64'));
  }
  if (!items) return data;
  const chosen = new Map<string, Uint8Array>();
  for (const { key, path } of items) {
    const bytes = data.get(key);
    if (bytes) chosen.set(path, bytes);
    else if (optional !== true) {
      throw new MountError(
        `${failed}${
          isSecret
            ? 'references non-existent secret key'
            : 'configmap references non-existent config key'
        }: ${key}`,
      );
    }
  }
  return chosen;
}
