import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { z } from 'zod';
import { ApiServerClient, UpstreamRequest } from './ApiServerClient';
import { getObject } from '../upstream/getObject';

const podSchema = z.object({
  metadata: z.object({ uid: z.string() }),
  spec: z.object({ containers: z.array(z.object({ name: z.string() })) }),
  status: z.object({
    containerStatuses: z
      .array(
        z.object({
          name: z.string(),
          containerID: z.string().optional(),
          state: z.object({ running: z.object({}).optional() }).optional(),
        }),
      )
      .default([]),
  }),
});

/** A pod, as far as it matters here. */
export type Pod = z.infer<typeof podSchema>;

/** The pod of this name, if it is the one that is meant; else throws `not-found` or `conflict`. */
export async function requirePod(
  client: ApiServerClient,
  request: Omit<UpstreamRequest, 'segments' | 'headers'>,
  { namespace, pod, uid }: { namespace: string; pod: string; uid: string },
): Promise<Pod> {
  const object = await getObject(client, {
    ...request,
    segments: ['api', 'v1', 'namespaces', namespace, 'pods', pod],
    headers: { accept: 'application/json', 'accept-encoding': 'identity' },
  });
  if (object === undefined) {
    throw new GatewayError('not-found', `There is no pod ${pod}.`);
  }
  const parsed = podSchema.safeParse(object);
  if (!parsed.success) {
    throw new GatewayError('malformed', `${pod} is not answered as a pod.`);
  }
  const { metadata } = parsed.data;
  if (metadata.uid !== uid) {
    throw new GatewayError(
      'conflict',
      `Pod ${pod} was replaced: it has the uid ${metadata.uid}, not ${uid}.`,
    );
  }
  return parsed.data;
}
