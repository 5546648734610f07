import { RepairResourceVerb } from '@stateful-apps/backstage-plugin-node';
import { Request, Response } from 'express';
import { getObject } from '../upstream/getObject';
import { sendWrite } from '../apiServer/writes';
import { withAudit } from '../router/audited';
import { GatewayContext } from '../router/GatewayContext';
import { requestSignal } from '../http/context';
import { OBJECT_TIMEOUT_MS, objectRequest } from '../router/write/objectRequest';
import { objectWrite } from './objectWrite';
import { parseObjectRef } from '../router/repair/parseObjectRef';

/** Reads or writes one object in a way that its resource allows. */
export function serveObject(verb: RepairResourceVerb) {
  return async (
    context: GatewayContext,
    request: Request,
    response: Response,
  ): Promise<void> => {
    const { client, shutdown } = context;
    const ref = parseObjectRef(request, verb);
    const write =
      verb === 'get'
        ? undefined
        : await objectWrite(verb, ref, request, response);
    const signal = requestSignal(response, shutdown, OBJECT_TIMEOUT_MS);
    const { resource, ...meta } = ref;
    const event = {
      eventId: `stateful-apps-repair-object-${verb}`,
      severityLevel: write ? ('medium' as const) : ('low' as const),
      meta: { ...meta, resource: resource.name },
    };
    const object = await withAudit(context, request, event, async () => {
      const upstream = await objectRequest(
        context,
        // What does not exist yet is sent to its collection.
        {
          ...ref,
          use: 'repair',
          name: verb === 'create' ? undefined : ref.name,
        },
        signal,
      );
      if (!write) return getObject(client, upstream);
      const headers = { ...upstream.headers, 'content-type': write.type };
      return sendWrite(client, { ...upstream, ...write, headers });
    });
    response.json(verb === 'delete' ? {} : { object });
  };
}
