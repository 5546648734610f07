import { IncomingMessage } from 'node:http';
import { z } from 'zod';
import { truncateMessage } from './body';

/**
 * The fields of a Kubernetes Status body; empty if the body is not a JSON
 * object.
 */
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

/** Whether a body has the format of the API server's own errors. */
export function isKubernetesStatus(body: Buffer): boolean {
  const { kind, apiVersion } = kubernetesStatus(body);
  return kind === 'Status' && apiVersion === 'v1';
}

/**
 * Whether a response through `pods/proxy` is an error of the API server or a
 * proxy in front of it. Their 429 is plain text, but unlike Consul's it has a
 * `Retry-After`.
 */
export function isProxyFailure(
  { statusCode = 0, headers }: IncomingMessage,
  body: Buffer,
): boolean {
  const isThrottled =
    statusCode === 429 &&
    headers['retry-after'] !== undefined &&
    !headers['content-type']?.startsWith('text/html');
  return isThrottled || (statusCode >= 400 && isKubernetesStatus(body));
}

const notFoundSchema = z.object({ name: z.string() });

/**
 * Whether a 404 reports that the object named in the path does not exist. A 404
 * names no object if the path is not served, or if a proxy responds instead of
 * the API server.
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
 * Whether a 422 reports that the object's UID differs from the patch's. For a
 * delete, API servers report this as a conflict.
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
 * Whether a 500 from server-side apply reports a schema mismatch, such as an
 * unknown field or a string for a number. API servers return it before they
 * write anything. Without apply they would return 400 or 422.
 */
export function isUntypedObject(status: number, body: Buffer): boolean {
  const { message } = kubernetesStatus(body);
  return (
    status === 500 &&
    typeof message === 'string' &&
    /^failed to (create typed patch object|convert new object)/.test(message)
  );
}

/**
 * The message of a Kubernetes Status, or else the raw text, which is what a
 * proxy in front of the API server returns.
 */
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
 * Summarizes a Status about a Secret: its reason, the invalid fields and their
 * other managers. The message is omitted because it quotes values
 * (`.data: expected map, got &{...}`).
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
  const summary = truncateMessage([reason, ...fields].join(' '));
  return `${summary}; ${HIDDEN}`;
}
