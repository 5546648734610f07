import { InputError } from '@backstage/errors';
import {
  REPAIR_RESOURCES,
  RepairResourceVerb,
} from '@stateful-apps/backstage-plugin-node';
import { Request } from 'express';
import { z } from 'zod';
import { parameterSchemas } from '../parameterSchemas';
import { parseRequest } from '../parseRequest';

const { cluster, namespace, objectName, uid, whole } = parameterSchemas;

const namedObject = z.object({
  cluster,
  namespace,
  resource: z
    .string()
    .refine(name => Object.hasOwn(REPAIR_RESOURCES, name), 'is not served here')
    .transform(name => REPAIR_RESOURCES[name as keyof typeof REPAIR_RESOURCES]),
  name: objectName,
  /** Only to delete. */
  uid: uid.optional(),
  gracePeriodSeconds: whole(0, 3600).optional(),
});

/** Which object is meant; throws `InputError` where this is not done to objects of its resource. */
export function parseObjectRef(request: Request, verb: RepairResourceVerb) {
  const ref = parseRequest(request, namedObject);
  if (!ref.resource.verbs.includes(verb)) {
    throw new InputError(`There is no ${verb} of ${ref.resource.name} here.`);
  }
  return ref;
}
