import { Run } from '../Run';

/** Throws while a PVC of the namespace has no StorageClass. */
export async function claimsHaveClass(
  run: Run,
  namespace: string,
): Promise<void> {
  const claims = await run.kubectl.get([
    '--namespace',
    namespace,
    'persistentvolumeclaims',
  ]);
  if (claims.some(({ spec }) => !spec.storageClassName)) {
    throw new Error('The claims get no storage class.');
  }
}
