import { InputError } from '@backstage/errors';
import { Request, Response } from 'express';
import { z } from 'zod';
import { reviewAccess } from '../apiServer/reviewAccess';
import { WriteUse } from '../config/writeSettings';
import { GatewayContext, requestSignal } from './context';
import { parameterSchemas, parseRequest, readJsonBody } from './parameters';
import { writeTarget } from './writeTarget';

const TIMEOUT_MS = 15_000;

const { cluster, namespace, objectName } = parameterSchemas;
const word = z.string().regex(/^[a-z]{1,63}$/);

/** One RBAC permission to review. */
export const accessAttributesSchema = z.strictObject({
  verb: word,
  group: z.union([z.literal(''), objectName]),
  resource: word,
  subresource: word.optional(),
  namespace: namespace.optional(),
  /** For `pods/proxy`, the name is `scheme:pod:port`. */
  name: z
    .string()
    .regex(/^[a-z0-9.:-]{1,260}$/, 'is not a valid name')
    .optional(),
});

/**
 * Checks one RBAC permission of a use's credential. A namespace in the path
 * overrides the body's.
 */
export function serveAccessReview(use: WriteUse) {
  return async (
    context: GatewayContext,
    request: Request,
    response: Response,
  ): Promise<void> => {
    const where = parseRequest(
      request,
      z.object({ cluster, namespace: namespace.optional() }),
    );
    const parsed = accessAttributesSchema.safeParse(
      await readJsonBody(request, response),
    );
    if (!parsed.success) {
      const [{ path, message }] = parsed.error.issues;
      throw new InputError(
        `Access review field '${path.join('.')}': ${message}.`,
      );
    }
    const permission = {
      ...parsed.data,
      namespace: where.namespace ?? parsed.data.namespace,
    };
    const signal = requestSignal(response, context.shutdown, TIMEOUT_MS);
    const target = await writeTarget(context, {
      use,
      cluster: where.cluster,
      namespace: permission.namespace,
    });
    response.json(
      await reviewAccess(
        context.client,
        { ...target, headTimeoutMs: TIMEOUT_MS, signal },
        // With a namespace, a RoleBinding would seem to grant a cluster-wide resource.
        permission.resource === 'persistentvolumes'
          ? { ...permission, namespace: undefined }
          : permission,
      ),
    );
  };
}
