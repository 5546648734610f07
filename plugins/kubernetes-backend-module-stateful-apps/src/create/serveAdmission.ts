import { InputError } from '@backstage/errors';
import { escapeForYaml } from '@stateful-apps/backstage-plugin-common/internal';
import { Request, Response } from 'express';
import { IncomingMessage } from 'node:http';
import { z } from 'zod';
import { parseJson, readBody, truncateMessage } from '../apiServer/body';
import { GatewayContext, requestSignal, withAudit } from '../http/context';
import { OBJECT_TIMEOUT_MS, objectRequest } from '../http/objectRequest';
import {
  parameterSchemas,
  parseRequest,
  readJsonBody,
} from '../http/parameters';

const MAX_BYTES = 4 * 1024 * 1024;
const MAX_WARNINGS = 20;

const { cluster, namespace, objectName } = parameterSchemas;

const parameters = z.object({ cluster, namespace });

const RESOURCES = {
  Pod: 'pods',
  PersistentVolumeClaim: 'persistentvolumeclaims',
};

const objectSchema = z.discriminatedUnion('kind', [
  z.object({ kind: z.enum(['Pod', 'PersistentVolumeClaim']) }),
  z.object({
    kind: z.literal('StatefulSet'),
    metadata: z.object({ name: objectName }),
  }),
]);

/** Sends a StatefulSet, a Pod or a PVC through admission control. Always a dry run. */
export async function serveAdmission(
  context: GatewayContext,
  request: Request,
  response: Response,
): Promise<void> {
  const where = parseRequest(request, parameters);
  const body = await readJsonBody(request, response);
  const { data: object } = objectSchema.safeParse(body);
  if (!object)
    throw new InputError(
      'The body must be a StatefulSet, a Pod or a PersistentVolumeClaim.',
    );
  const isCreated = object.kind !== 'StatefulSet';
  const what = isCreated
    ? { resource: { group: '', version: 'v1', name: RESOURCES[object.kind] } }
    : {
        resource: { group: 'apps', version: 'v1', name: 'statefulsets' },
        name: object.metadata.name,
      };
  const signal = requestSignal(response, context.shutdown, OBJECT_TIMEOUT_MS);
  const event = {
    eventId: 'stateful-apps-admission-check',
    meta: { ...where, resource: what.resource.name },
  };
  const answer = await withAudit(context, request, event, async () => {
    const upstream = await objectRequest(
      context,
      { ...where, ...what, use: 'create' },
      signal,
    );
    return context.client.request(
      {
        ...upstream,
        method: isCreated ? 'POST' : 'PATCH',
        // A conflict would hide the answer. The dry run of the write itself reports conflicts.
        query: {
          dryRun: 'All',
          fieldManager: 'stateful-apps',
          force: isCreated ? undefined : 'true',
        },
        headers: {
          ...upstream.headers,
          'content-type': isCreated
            ? 'application/json'
            : 'application/apply-patch+yaml',
        },
        body: escapeForYaml(JSON.stringify(body)),
      },
      async result => ({
        warnings: warningsOf(result),
        object: parseJson(await readBody(result, MAX_BYTES)),
      }),
    );
  });
  response.json(answer);
}

/** Each `Warning` header has the form `299 - "text"`. */
function warningsOf({ headersDistinct }: IncomingMessage): string[] {
  return (headersDistinct.warning ?? []).slice(0, MAX_WARNINGS).flatMap(it => {
    const quoted = it.slice(it.indexOf('"') + 1, it.lastIndexOf('"'));
    return truncateMessage(quoted.replace(/\\(.)/g, '$1')) ?? [];
  });
}
