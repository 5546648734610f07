import { InputError } from '@backstage/errors';
import type { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { Request, Response } from 'express';
import { z } from 'zod';
import { UpstreamRequest } from '../apiServer/ApiServerClient';
import { postReview, reviewAccess } from '../apiServer/reviewAccess';
import { GatewayContext, requestSignal } from '../http/context';
import {
  parameterSchemas,
  parseRequest,
  readJsonBody,
} from '../http/parameters';
import { accessAttributesSchema } from '../http/serveAccessReview';
import { writeTarget } from '../http/writeTarget';

/** Shorter than the backend's limit, so that the error names the API server. */
const RESPONSE_TIMEOUT_MS = 8_000;
const TOTAL_TIMEOUT_MS = 30_000;
const CONCURRENT_REVIEWS = 4;

const parameters = z.object({
  cluster: parameterSchemas.cluster,
  use: z.enum(['read', 'probe', 'create', 'repair', 'backup']),
  namespace: parameterSchemas.namespace.optional(),
});

const reviewsSchema = z.strictObject({
  permissions: z
    .array(accessAttributesSchema.omit({ namespace: true }))
    .max(100),
});

const identitySchema = z.object({
  status: z.object({ userInfo: z.object({ username: z.string().max(512) }) }),
});

type Target = Omit<UpstreamRequest, 'segments' | 'headers'>;

/** Applies the same guards to a write credential as its real requests do. */
async function targetOf(
  context: GatewayContext,
  { cluster, use, namespace }: z.infer<typeof parameters>,
  response: Response,
): Promise<Target> {
  const { directory, shutdown } = context;
  const signal = requestSignal(response, shutdown, TOTAL_TIMEOUT_MS);
  const target =
    use === 'read' || use === 'probe'
      ? {
          cluster: await directory.get(cluster),
          settings: directory.settingsOf(cluster),
          use,
        }
      : await writeTarget(context, { cluster, use, namespace });
  return {
    ...target,
    isReview: true,
    headTimeoutMs: RESPONSE_TIMEOUT_MS,
    signal,
  };
}

/** Reloads a credential, and reports as whom the API server accepts it, and the API server's time. */
export async function serveIdentity(
  context: GatewayContext,
  request: Request,
  response: Response,
): Promise<void> {
  const { client, credentials, directory } = context;
  const where = parseRequest(request, parameters);
  credentials.forget(await directory.get(where.cluster), where.use);
  const target = await targetOf(context, where, response);
  let date: string | undefined;
  target.onDate = header => {
    date = header;
  };
  const answer = await postReview(client, target, {
    group: 'authentication.k8s.io',
    kind: 'SelfSubjectReview',
  }).catch((error: GatewayError) => {
    if (error.status === 403 || error.status === 404) return undefined;
    throw error;
  });
  const username =
    identitySchema.safeParse(answer).data?.status.userInfo.username;
  if (username === undefined) {
    // SelfSubjectReview requires Kubernetes 1.28. Any answer to an access review
    // also proves that the credential is accepted.
    const anything = { verb: 'list', group: '', resource: 'pods' };
    await reviewAccess(client, target, anything);
  }
  const isShared =
    (where.use === 'read' && !target.settings.read) ||
    credentials.isShared(target.cluster, where.use);
  response.json({ username, date, ...(isShared && { isShared }) });
}

/** Checks several RBAC permissions of a credential, in one namespace or cluster-wide. */
export async function serveAccessReviews(
  context: GatewayContext,
  request: Request,
  response: Response,
): Promise<void> {
  const where = parseRequest(request, parameters);
  const body = reviewsSchema.safeParse(await readJsonBody(request, response));
  if (!body.success) {
    const [{ path, message }] = body.error.issues;
    throw new InputError(`Field '${path.join('.')}': ${message}.`);
  }
  const target = await targetOf(context, where, response);
  const allowed: boolean[] = [];
  // The workers share one iterator, so each permission is reviewed once.
  const queue = body.data.permissions.entries();
  const work = async () => {
    for (const [index, permission] of queue) {
      const attributes = { ...permission, namespace: where.namespace };
      const review = await reviewAccess(context.client, target, attributes);
      allowed[index] = review.allowed;
    }
  };
  await Promise.all(Array.from({ length: CONCURRENT_REVIEWS }, work));
  response.json({ allowed });
}
