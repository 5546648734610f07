import { Request, Response } from 'express';
import { sendWrite } from '../../apiServer/writes';
import { withAudit } from '../audited';
import { GatewayContext } from '../GatewayContext';
import { requestSignal } from '../../http/context';
import { objectEvent } from './objectEvent';
import { deleteOptions } from '../write/deleteOptions';
import { OBJECT_TIMEOUT_MS, objectRequest } from '../write/objectRequest';
import { parseObjectParameters } from '../../create/parameters';

/** Deletes the object with this uid and no other; what depends on it goes in the background. */
export async function serveDelete(
  context: GatewayContext,
  request: Request,
  response: Response,
): Promise<void> {
  const what = parseObjectParameters.remove(request);
  const signal = requestSignal(response, context.shutdown, OBJECT_TIMEOUT_MS);
  await withAudit(context, request, objectEvent('delete', what), async () => {
    const upstream = await objectRequest(
      context,
      { ...what, use: 'create' },
      signal,
    );
    await sendWrite(context.client, {
      ...upstream,
      method: 'DELETE',
      headers: { ...upstream.headers, 'content-type': 'application/json' },
      body: deleteOptions(what),
    });
  });
  response.json({});
}
