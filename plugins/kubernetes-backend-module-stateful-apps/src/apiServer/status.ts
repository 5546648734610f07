import { z } from 'zod';
import { truncateMessage } from '../upstream/cutWords';
import { kubernetesStatus } from '../upstream/kubernetesStatus';

const causesSchema = z.object({
  reason: z.string().regex(/^[A-Za-z]{1,64}$/),
  details: z
    .object({
      causes: z
        .array(
          z.object({
            reason: z.string().optional(),
            field: z.string().optional(),
            message: z.string().optional(),
          }),
        )
        .default([]),
    })
    .default({ causes: [] }),
});

const HIDDEN =
  "the API server's own sentence is left out, as it may hold values of the Secret";

/**
 * What a Status says about a Secret without its sentences, in which values are
 * repeated (`.data: expected map, got &{...}`): its reason, the fields that are
 * at fault, and who else manages them.
 */
export function maskedStatusMessage(body: Buffer): string {
  const parsed = causesSchema.safeParse(kubernetesStatus(body));
  if (!parsed.success) return `no reason given; ${HIDDEN}`;
  const { reason, details } = parsed.data;
  const fields = details.causes.flatMap(cause => {
    if (!cause.field) return [];
    return cause.reason === 'FieldManagerConflict'
      ? `${cause.field} (${cause.message})`
      : cause.field;
  });
  const words = truncateMessage([reason, ...fields].join(' '));
  return `${words}; ${HIDDEN}`;
}
