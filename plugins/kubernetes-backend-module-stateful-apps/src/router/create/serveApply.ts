import { Request, Response } from 'express';
import { sendWrite } from '../../upstream/sendWrite';
import { withAudit } from '../audited';
import { GatewayContext } from '../GatewayContext';
import { requestSignal } from '../requestSignal';
import { checkObject } from '../write/checkObject';
import { objectEvent } from './objectEvent';
import { OBJECT_TIMEOUT_MS, objectRequest } from '../write/objectRequest';
import { parseObjectParameters } from './parseObjectParameters';
import { readJsonBody } from '../write/readJsonBody';
import { requireCreateNamespaces } from './requireCreateNamespaces';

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
