import { Request, Response } from 'express';
import { getObject } from '../../upstream/getObject';
import { withAudit } from '../audited';
import { GatewayContext } from '../GatewayContext';
import { requestSignal } from '../../http/context';
import { objectEvent } from './objectEvent';
import { OBJECT_TIMEOUT_MS, objectRequest } from '../write/objectRequest';
import { parseObjectParameters } from '../../create/parameters';

/** One object, or none. */
export async function serveObject(
  context: GatewayContext,
  request: Request,
  response: Response,
): Promise<void> {
  const what = parseObjectParameters.get(request);
  const signal = requestSignal(response, context.shutdown, OBJECT_TIMEOUT_MS);
  const object = await withAudit(
    context,
    request,
    objectEvent('get', what),
    async () =>
      getObject(
        context.client,
        await objectRequest(context, { ...what, use: 'create' }, signal),
      ),
  );
  response.json({ object });
}
