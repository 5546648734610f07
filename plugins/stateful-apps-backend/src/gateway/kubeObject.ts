import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { z } from 'zod';

const schema = z.looseObject({
  metadata: z.looseObject({
    name: z.string(),
    namespace: z.string().optional(),
    uid: z.string(),
    labels: z.record(z.string(), z.string()).optional(),
    annotations: z.record(z.string(), z.string()).optional(),
  }),
});

/**
 * An object from the API server. Only the fields that this code reads are
 * typed.
 */
export type KubeObject = z.infer<typeof schema>;

/** @throws GatewayError if `raw` is not a Kubernetes object. */
export function readKubeObject(raw: unknown): KubeObject {
  const result = schema.safeParse(raw);
  if (result.success) return result.data;
  const { path, message } = result.error.issues[0];
  throw new GatewayError(
    'malformed',
    `The API server returned an invalid object: ${path.join('.')}: ${message}`,
  );
}
