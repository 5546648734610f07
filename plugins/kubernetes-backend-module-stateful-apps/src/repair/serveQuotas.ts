import { QuotaFacts } from '@stateful-apps/backstage-plugin-common';
import { parseQuantity } from '@stateful-apps/backstage-plugin-common/internal';
import { Request, Response } from 'express';
import { z } from 'zod';
import { listObjects } from '../apiServer/objects';
import { GatewayContext, requestSignal, withAudit } from '../http/context';
import { objectRequest } from '../http/objectRequest';
import { parameterSchemas, parseRequest } from '../http/parameters';

const { cluster, namespace } = parameterSchemas;
const parameters = z.object({ cluster, namespace });

const resource = { group: '', version: 'v1', name: 'resourcequotas' };

/** A plan waits for this list. */
const TIMEOUT_MS = 10_000;

const amounts = z.record(z.string(), z.string());

/** A quota with a scope may not count the app's objects, so it does not match. */
const unscopedQuota = z.object({
  metadata: z.object({ name: z.string() }),
  spec: z.strictObject({ hard: amounts }),
  status: z.object({ used: amounts }),
});

/** Lists the limits of a namespace's ResourceQuotas, with their usage. */
export async function serveQuotas(
  context: GatewayContext,
  request: Request,
  response: Response,
): Promise<void> {
  const meta = parseRequest(request, parameters);
  const signal = requestSignal(response, context.shutdown, TIMEOUT_MS);
  const event = { eventId: 'stateful-apps-repair-quotas-list', meta };
  const all = await withAudit(context, request, event, async () =>
    listObjects(
      context.client,
      await objectRequest(
        context,
        { ...meta, use: 'repair', resource },
        signal,
      ),
      '',
    ),
  );
  const items: QuotaFacts[] = all
    .flatMap(object => unscopedQuota.safeParse(object).data ?? [])
    .flatMap(({ metadata: { name }, spec, status }) =>
      Object.keys(spec.hard).flatMap(key => {
        const hard = parseQuantity(spec.hard[key]);
        const used = parseQuantity(status.used[key]) ?? 0;
        return hard === undefined ? [] : { name, resource: key, hard, used };
      }),
    );
  response.json({ items });
}
