import { InputError } from '@backstage/errors';
import {
  isVolumeOfTest,
  projectObject,
  testedAppOf,
  testIdIn,
  testPodName,
} from '@stateful-apps/backstage-plugin-common/internal';
import { z } from 'zod';

const freeing = z.strictObject({
  metadata: z.strictObject({ uid: z.string() }),
  spec: z.strictObject({ persistentVolumeReclaimPolicy: z.literal('Delete') }),
});

/** Whether a patch lets Kubernetes delete a PersistentVolume with its PVC. */
export const freesVolume = (patch: unknown): boolean =>
  freeing.safeParse(patch).success;

/** Throws `InputError` unless the PersistentVolume was provisioned for a PVC of one of the app's restore tests. */
export async function requireTestVolume(
  { app, name }: { app: string; name: string },
  read: (
    resource: 'persistentvolumes' | 'persistentvolumeclaims',
    name: string,
  ) => Promise<unknown>,
): Promise<void> {
  const volume = projectObject(
    'persistentvolumes',
    await read('persistentvolumes', name),
  );
  const { name: claimName = '' } = volume?.claim ?? {};
  const pod = testPodName(app, testIdIn(claimName) ?? '<id>');
  if (volume && isVolumeOfTest(volume, pod)) {
    // Its PVC is gone if the pod was evicted.
    const claim = projectObject(
      'persistentvolumeclaims',
      await read('persistentvolumeclaims', claimName),
    );
    if (!claim || testedAppOf(claim) === app) return;
  }
  throw new InputError(
    `The gateway does not free PersistentVolume ${name}: it was not provisioned for a restore test of StatefulSet ${app}.`,
  );
}
