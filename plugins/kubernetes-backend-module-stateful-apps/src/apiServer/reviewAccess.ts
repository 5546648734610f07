import {
  AccessAttributes,
  GatewayError,
} from '@stateful-apps/backstage-plugin-node';
import { z } from 'zod';
import { ApiServerClient, UpstreamRequest } from './ApiServerClient';
import { parseJson, readBody } from './body';

const MAX_BYTES = 256 * 1024;
const MAX_REASON = 500;

const review = z.object({
  status: z.object({
    allowed: z.boolean(),
    reason: z.string().optional(),
    evaluationError: z.string().optional(),
  }),
});

/** Posts a review of the request's own credential, and returns the parsed response. */
export function postReview(
  client: ApiServerClient,
  request: Omit<UpstreamRequest, 'segments' | 'headers'>,
  { group, kind, spec }: { group: string; kind: string; spec?: object },
): Promise<unknown> {
  return client.request(
    {
      ...request,
      method: 'POST',
      segments: ['apis', group, 'v1', `${kind.toLowerCase()}s`],
      headers: {
        accept: 'application/json',
        'accept-encoding': 'identity',
        'content-type': 'application/json',
      },
      body: JSON.stringify({ apiVersion: `${group}/v1`, kind, spec }),
    },
    async response => parseJson(await readBody(response, MAX_BYTES)),
  );
}

/** Checks one RBAC permission of the request's credential. */
export async function reviewAccess(
  client: ApiServerClient,
  request: Omit<UpstreamRequest, 'segments' | 'headers'>,
  attributes: AccessAttributes,
): Promise<{ allowed: boolean; reason?: string }> {
  const answer = await postReview(client, request, {
    group: 'authorization.k8s.io',
    kind: 'SelfSubjectAccessReview',
    spec: { resourceAttributes: attributes },
  });
  const parsed = review.safeParse(answer);
  if (!parsed.success) {
    throw new GatewayError(
      'malformed',
      "The API server's response is not a SelfSubjectAccessReview.",
    );
  }
  const { allowed, reason, evaluationError } = parsed.data.status;
  const text = (reason || evaluationError)?.slice(0, MAX_REASON);
  return { allowed, ...(text && { reason: text }) };
}
