import { z } from 'zod';
import { kubernetesStatus } from './kubernetesStatus';

const uidMismatchSchema = z.object({
  causes: z.array(z.looseObject({ field: z.string().optional() })),
});

/**
 * Whether a 422 says that the object has another uid than the patch. Of deletes
 * API servers call the same a conflict.
 */
export function isOtherObject(status: number, body: Buffer): boolean {
  const details = uidMismatchSchema.safeParse(kubernetesStatus(body).details);
  return (
    status === 422 &&
    details.success &&
    details.data.causes.some(({ field }) => field === 'metadata.uid')
  );
}
