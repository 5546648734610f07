import { KubeObject } from '../types';

const PROTECTION = new Map([
  ['persistentvolumeclaims', 'kubernetes.io/pvc-protection'],
  ['persistentvolumes', 'kubernetes.io/pv-protection'],
]);

/** Gives a new PVC or volume the finalizer that keeps it while it is used. */
export function protectStorage(
  resource: string,
  { metadata }: KubeObject,
): void {
  const finalizer = PROTECTION.get(resource);
  if (finalizer === undefined) return;
  metadata.finalizers = [
    ...new Set([...(metadata.finalizers ?? []), finalizer]),
  ];
}
