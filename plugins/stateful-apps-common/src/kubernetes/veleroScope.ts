import { VeleroScope } from '../model';

/** The label of Velero's default VolumeSnapshotClass, and the annotation that chooses another. */
export const VELERO_CLASS = 'velero.io/csi-volumesnapshot-class';

/** Whether an entry of a Backup's namespaces is a glob. */
export const isGlob = (entry: string): boolean => /[*?[{]/.test(entry);

function matches(entry: string, namespace: string): boolean {
  if (!isGlob(entry)) return entry === namespace;
  const pattern = entry
    .replace(/[.+$()|\\]/g, '\\$&')
    .replace(/\?/g, '.')
    .replace(/\*+/g, '.*')
    .replace(/\[!/g, '[^')
    .replace(/\{([^}]*)\}/g, (_, list) => `(${list.replaceAll(',', '|')})`);
  try {
    return new RegExp(`^${pattern}$`).test(namespace);
  } catch {
    return false;
  }
}

/** Whether a Backup or a Schedule includes a namespace. */
export function includesNamespace(
  { namespaces, excludedNamespaces }: VeleroScope,
  namespace = '',
): boolean {
  return (
    (namespaces.length === 0 ||
      namespaces.some(it => matches(it, namespace))) &&
    !excludedNamespaces.some(it => matches(it, namespace))
  );
}
