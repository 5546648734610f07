import { Request, Response } from 'express';
import { listObjects } from '../../upstream/listObjects';
import { withAudit } from '../audited';
import { GatewayContext } from '../GatewayContext';
import { requestSignal } from '../../http/context';
import { objectEvent } from './objectEvent';
import { OBJECT_TIMEOUT_MS, objectRequest } from '../write/objectRequest';
import { parseObjectParameters } from '../../create/parameters';

/** The objects of one namespace with all of the given labels. */
export async function serveObjects(
  context: GatewayContext,
  request: Request,
  response: Response,
): Promise<void> {
  const what = parseObjectParameters.list(request);
  const signal = requestSignal(response, context.shutdown, OBJECT_TIMEOUT_MS);
  const objects = await withAudit(
    context,
    request,
    objectEvent('list', what),
    async () =>
      listObjects(
        context.client,
        await objectRequest(context, { ...what, use: 'create' }, signal),
        what.labelSelector,
      ),
  );
  response.json({ objects });
}
