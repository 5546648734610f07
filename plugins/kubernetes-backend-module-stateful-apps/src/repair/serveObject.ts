import { InputError } from '@backstage/errors';
import {
  GatewayError,
  REPAIR_RESOURCES,
  RepairResourceVerb,
} from '@stateful-apps/backstage-plugin-node';
import { Request, Response } from 'express';
import { z } from 'zod';
import { getObject } from '../apiServer/objects';
import { resourcePath } from '../apiServer/paths';
import { sendWrite } from '../apiServer/writes';
import { GatewayContext, requestSignal, withAudit } from '../http/context';
import { OBJECT_TIMEOUT_MS, objectRequest } from '../http/objectRequest';
import { parameterSchemas, parseRequest } from '../http/parameters';
import { requireOwnVolume } from './appVolumes';
import { objectWrite } from './objectWrite';

const { cluster, namespace, objectName, uid, whole, flag } = parameterSchemas;

const namedObject = z.object({
  cluster,
  namespace,
  resource: z
    .string()
    .refine(
      name => Object.hasOwn(REPAIR_RESOURCES, name),
      'is not a supported resource',
    )
    .transform(name => REPAIR_RESOURCES[name as keyof typeof REPAIR_RESOURCES]),
  name: objectName,
  /** Used only by delete. */
  uid: uid.optional(),
  gracePeriodSeconds: whole(0, 3600).optional(),
  /** Used only by create and delete. */
  dryRun: z.literal('true').optional(),
  evict: flag.optional(),
  app: objectName.optional(),
});

/**
 * Parses the object reference. Throws `InputError` if its resource does not
 * allow the verb.
 */
function parseObjectRef(request: Request, verb: RepairResourceVerb) {
  const ref = parseRequest(request, namedObject);
  if (!ref.resource.verbs.includes(verb)) {
    throw new InputError(`The gateway cannot ${verb} ${ref.resource.name}.`);
  }
  if (ref.dryRun && verb !== 'create' && (verb !== 'delete' || ref.evict)) {
    throw new InputError(`The gateway cannot ${verb} in a dry run.`);
  }
  if (ref.evict && (verb !== 'delete' || ref.resource.name !== 'pods')) {
    throw new InputError('Only the deletion of a pod can be an eviction.');
  }
  if (ref.resource.name === 'volumesnapshots' && verb !== 'get' && !ref.app) {
    throw new InputError("Parameter 'app': is missing.");
  }
  return ref;
}

const claimedVolume = z.object({
  spec: z.object({ claimRef: z.object({ namespace: z.string() }) }),
});

/** PersistentVolumes are cluster-wide, but only the namespace in the path was authorized. */
export function requireVolumeOf(
  ref: { namespace: string; name: string },
  volume: unknown,
): void {
  const { data } = claimedVolume.safeParse(volume);
  if (data?.spec.claimRef.namespace === ref.namespace) return;
  throw new GatewayError(
    'not-found',
    `Namespace ${ref.namespace} has no PersistentVolume ${ref.name}.`,
  );
}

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
        // A create is posted to the collection, without the name.
        {
          ...ref,
          use: 'repair',
          name: verb === 'create' ? undefined : ref.name,
        },
        signal,
      );
      if (resource.name === 'persistentvolumes') {
        upstream.segments = [...resourcePath(resource, undefined), ref.name];
        const volume = await getObject(client, upstream);
        requireVolumeOf(ref, volume);
        if (!write) return volume;
      }
      if (!write) return getObject(client, upstream);
      if (ref.app) {
        await requireOwnVolume(
          {
            ...ref,
            app: ref.app,
            copyImage: context.copyImage,
            verb,
            resource: resource.name,
            body: JSON.parse(write.body),
          },
          (kind, name) => {
            const scope =
              kind === 'persistentvolumes' ? undefined : ref.namespace;
            const path = resourcePath(REPAIR_RESOURCES[kind], scope);
            return getObject(client, {
              ...upstream,
              segments: [...path, name],
            });
          },
        );
      }
      const headers = { ...upstream.headers, 'content-type': write.type };
      const segments = [
        ...upstream.segments,
        ...(ref.evict ? ['eviction'] : []),
      ];
      return sendWrite(client, { ...upstream, ...write, headers, segments });
    });
    response.json(verb === 'delete' ? {} : { object });
  };
}
