import { z } from 'zod';
import { kubernetesStatus } from './kubernetesStatus';

const notFoundSchema = z.object({ name: z.string() });

/**
 * Whether a 404 says that there is no object of the name at the end of the path.
 * It names none where the path itself is not served, or where somebody else
 * answers in the API server's place.
 */
export function isAbsentObject(
  status: number | undefined,
  body: Buffer,
  segments: readonly string[],
): boolean {
  const details = notFoundSchema.safeParse(kubernetesStatus(body).details);
  return (
    status === 404 && details.success && details.data.name === segments.at(-1)
  );
}
