import { InputError } from '@backstage/errors';
import {
  DryRunRequest,
  DryRunResult,
} from '@stateful-apps/backstage-plugin-common';
import {
  isQuotaExceeded,
  parseQuantity,
} from '@stateful-apps/backstage-plugin-common/internal';
import {
  GatewayError,
  REPAIR_RESOURCES,
} from '@stateful-apps/backstage-plugin-node';
import { Request, Response } from 'express';
import { z } from 'zod';
import { ApiServerClient, UpstreamRequest } from '../apiServer/ApiServerClient';
import { parseJson, readBody } from '../apiServer/body';
import { getObject } from '../apiServer/objects';
import { resourcePath } from '../apiServer/paths';
import { GatewayContext, requestSignal, withAudit } from '../http/context';
import { objectRequest } from '../http/objectRequest';
import {
  parameterSchemas,
  parseRequest,
  readJsonBody,
} from '../http/parameters';
import { requireOnly } from './objectWrite';
import { requireVolumeOf } from './serveObject';

const { cluster, namespace, objectName } = parameterSchemas;
const parameters = z.object({ cluster, namespace });

const writeSchema = z.object({
  verb: z.enum(['create', 'patch', 'delete', 'evict']),
  resource: z.enum([
    'pods',
    'services',
    'leases',
    'statefulsets',
    'persistentvolumeclaims',
    'persistentvolumes',
    'volumesnapshots',
  ]),
  name: objectName,
  body: z.looseObject({}).optional(),
  gracePeriodSeconds: z.int().min(0).optional(),
});

const resourcesSchema = z
  .object({ limits: z.looseObject({}).optional() })
  .optional();

const podSchema = z.object({
  spec: z.object({
    resources: resourcesSchema,
    containers: z.array(
      z.object({ name: z.string(), resources: resourcesSchema }),
    ),
  }),
});

/** An admission webhook has 10 s by default. */
const TIMEOUT_MS = 15_000;
const MAX_BYTES = 4 * 1024 * 1024;

function messageOf({
  verb,
  resource,
  name,
  body = {},
  gracePeriodSeconds,
}: DryRunRequest): [
  method: UpstreamRequest['method'],
  path: string[],
  body: object,
] {
  // The API server ignores the query of a deletion that has a body.
  const deleteOptions = { dryRun: ['All'], gracePeriodSeconds };
  if (verb === 'create') return ['POST', [], body];
  if (verb === 'patch') return ['PATCH', [name], body];
  if (verb === 'evict') {
    const type = { apiVersion: 'policy/v1', kind: 'Eviction' };
    return [
      'POST',
      [name, 'eviction'],
      { ...type, metadata: { name }, deleteOptions },
    ];
  }
  const type = { apiVersion: 'v1', kind: 'DeleteOptions' };
  const propagationPolicy =
    resource === 'statefulsets' ? 'Orphan' : 'Background';
  return ['DELETE', [name], { ...type, ...deleteOptions, propagationPolicy }];
}

/** Sends one write to a collection as a dry run. Of the object, only memory limits are returned. */
async function sendDryRun(
  client: ApiServerClient,
  collection: UpstreamRequest,
  write: DryRunRequest,
): Promise<DryRunResult> {
  const [method, path, body] = messageOf(write);
  const type = method === 'PATCH' ? 'merge-patch+json' : 'json';
  try {
    const object = await client.request(
      {
        ...collection,
        method,
        segments: [...collection.segments, ...path],
        query: { dryRun: 'All' },
        headers: {
          ...collection.headers,
          'content-type': `application/${type}`,
        },
        body: JSON.stringify(body),
        // A PodDisruptionBudget refuses an eviction with 429, too.
        isSentOnce: write.verb === 'evict',
      },
      async response => parseJson(await readBody(response, MAX_BYTES)),
    );
    const { spec } = podSchema.safeParse(object).data ?? {};
    return {
      containers: spec?.containers.map(({ name, resources }) => ({
        name,
        memoryLimitBytes: parseQuantity(resources?.limits?.memory),
      })),
      memoryLimitBytes: parseQuantity(spec?.resources?.limits?.memory),
    };
  } catch (error) {
    if (!(error instanceof GatewayError)) throw error;
    const { reason, message } = error;
    // Admission runs before the name is found to be taken.
    return reason === 'conflict' && message.includes('" already exists')
      ? {}
      : { error: { reason, message } };
  }
}

/** Asks the API server whether it admits a write. A rejection is a result, and no error. */
export async function serveDryRun(
  context: GatewayContext,
  request: Request,
  response: Response,
): Promise<void> {
  const { client, shutdown } = context;
  const scope = parseRequest(request, parameters);
  const write = requireOnly(
    writeSchema,
    await readJsonBody(request, response),
    'dry run',
  );
  const { verb, name, body } = write;
  const resource = REPAIR_RESOURCES[write.resource];
  const isPod = resource.name === 'pods';
  if (!(verb === 'evict' ? isPod : resource.verbs.includes(verb)))
    throw new InputError(`The gateway cannot ${verb} ${resource.name}.`);
  const signal = requestSignal(response, shutdown, TIMEOUT_MS);
  const meta = { ...scope, verb, resource: resource.name, name };
  const event = { eventId: 'stateful-apps-repair-dry-run', meta };
  const answer = async (): Promise<DryRunResult> => {
    const collection = await objectRequest(
      context,
      { ...scope, use: 'repair', resource },
      signal,
    );
    const read = () =>
      getObject(client, {
        ...collection,
        segments: [...collection.segments, name],
      });
    if (resource.name === 'persistentvolumes') {
      collection.segments = resourcePath(resource, undefined);
      requireVolumeOf(meta, await read());
    }
    const result = await sendDryRun(client, collection, write);
    if (verb !== 'create' || result.containers) return result;
    if (result.error && isQuotaExceeded(result.error.message))
      return (await read().catch(() => false))
        ? { ...result, isNameTaken: true }
        : result;
    if (result.error || !isPod) return result;
    // Only a pod with a free name is returned, with its defaults and mutations.
    const metadata = { ...(body?.metadata as object), name: `${name}-dry-run` };
    const { containers, memoryLimitBytes } = await sendDryRun(
      client,
      collection,
      {
        ...write,
        body: { ...body, metadata },
      },
    );
    return { containers, memoryLimitBytes };
  };
  response.json(await withAudit(context, request, event, answer));
}
