import { Request, Response } from 'express';
import { sendWrite } from '../apiServer/writes';
import { withAudit } from '../router/audited';
import { GatewayContext } from '../router/GatewayContext';
import { requestSignal } from '../http/context';
import { checkObject } from '../http/objectRequest';
import { objectEvent } from '../router/create/objectEvent';
import { OBJECT_TIMEOUT_MS, objectRequest } from '../router/write/objectRequest';
import { parseObjectParameters } from './parameters';
import { readJsonBody } from '../router/write/readJsonBody';
import { requireCreateNamespaces } from '../router/create/requireCreateNamespaces';

/** Server-side apply, never forced: fields of another manager are a conflict. */
export async function serveApply(
  context: GatewayContext,
  request: Request,
  response: Response,
): Promise<void> {
  const what = parseObjectParameters.apply(request);
  const body = await readJsonBody(request, response);
  checkObject(body, what);
  const signal = requestSignal(response, context.shutdown, OBJECT_TIMEOUT_MS);
  const object = await withAudit(
    context,
    request,
    objectEvent('apply', what),
    async () => {
      const upstream = await objectRequest(
        context,
        { ...what, use: 'create' },
        signal,
      );
      if (what.resource.name === 'namespaces') {
        requireCreateNamespaces(upstream.settings, what.name);
      }
      return sendWrite(context.client, {
        ...upstream,
        method: 'PATCH',
        query: {
          fieldManager: 'stateful-apps',
          force: 'false',
          fieldValidation: 'Strict',
          dryRun: what.dryRun ? 'All' : undefined,
        },
        // JSON is YAML, and every API server knows this type.
        headers: {
          ...upstream.headers,
          'content-type': 'application/apply-patch+yaml',
        },
        body: JSON.stringify(body),
      });
    },
  );
  response.json({ object });
}
