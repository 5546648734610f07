import { z } from 'zod';
import { truncateMessage } from './body';

/** The fields of the Kubernetes Status that a body is; none where it is something else. */
function kubernetesStatus(body: Buffer): Record<string, unknown> {
  try {
    const value: unknown = JSON.parse(body.toString('utf8'));
    return typeof value === 'object' && value
      ? (value as Record<string, unknown>)
      : {};
  } catch {
    return {};
  }
}

/** Whether a body has the form of the API server's own failures. */
export function isKubernetesStatus(body: Buffer): boolean {
  const { kind, apiVersion } = kubernetesStatus(body);
  return kind === 'Status' && apiVersion === 'v1';
}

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

/**
 * Whether a 500 of server-side apply says that the object has not the form of
 * its kind (unknown fields, a text for a number): API servers say so before
 * they write anything, and not with 400 or 422 as they do without apply.
 */
export function isUntypedObject(status: number, body: Buffer): boolean {
  const { message } = kubernetesStatus(body);
  return (
    status === 500 &&
    typeof message === 'string' &&
    /^failed to (create typed patch object|convert new object)/.test(message)
  );
}

/** The message of a Kubernetes Status, else the text as it is: proxies in front of API servers answer with texts of their own. */
export function statusMessage(body: Buffer): string | undefined {
  const { message } = kubernetesStatus(body);
  return truncateMessage(
    typeof message === 'string' ? message : body.toString('utf8'),
  );
}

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
  "the API server's message is omitted because it may contain values of the Secret";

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
