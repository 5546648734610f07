import { InputError } from '@backstage/errors';
import {
  isWebPath,
  RESOURCES,
  ResourceDefinition,
} from '@stateful-apps/backstage-plugin-common';
import { MemberOperation } from '@stateful-apps/backstage-plugin-node';
import { Request } from 'express';
import { z } from 'zod';
import { memberPaths } from '../upstream/memberPaths';
import { parameterSchemas } from '../router/parameterSchemas';
import { parseRequest } from '../router/parseRequest';

const { cluster, namespace, objectName, containerName, uid, flag, whole } =
  parameterSchemas;

const resourceVersion = z
  .string()
  .regex(/^[\w.=-]{1,64}$/, 'is not a resource version');

const resource = z
  .string()
  .refine(name => Object.hasOwn(RESOURCES, name), 'is not served here')
  .transform(name => RESOURCES[name as keyof typeof RESOURCES]);

const operations = z
  .string()
  .transform(text => [...new Set(text.split(','))])
  .refine(
    names => names.every(name => Object.hasOwn(memberPaths, name)),
    'names what is not known',
  )
  .transform(names => names as MemberOperation[]);

const list = z.object({
  cluster,
  resource,
  namespace: namespace.optional(),
  limit: whole(1, 1000).optional(),
  continue: z
    .string()
    .max(16_384)
    .regex(/^[\w=+/-]+$/, 'is not a continue token')
    .optional(),
  resourceVersion: resourceVersion.optional(),
  resourceVersionMatch: z.enum(['NotOlderThan', 'Exact']).optional(),
});

const watch = z.object({
  cluster,
  resource,
  namespace: namespace.optional(),
  resourceVersion,
  timeoutSeconds: whole(1, 3600),
});

const member = z.object({
  cluster,
  namespace,
  app: objectName,
  pod: objectName,
  uid,
  operations,
  scheme: z.enum(['http', 'https']),
  port: whole(1, 65_535),
  tlsPort: whole(1, 65_535).optional(),
  serverName: objectName.optional(),
  path: z.string().refine(isWebPath, 'is not a plain path').optional(),
  timeoutMs: whole(1, 30_000),
  maxBytes: whole(1, 8 * 1024 * 1024),
});

const log = z.object({
  cluster,
  namespace,
  pod: objectName,
  container: containerName,
  follow: flag,
  previous: flag,
  tailLines: whole(0, 10_000),
  sinceTime: z.iso.datetime({ error: 'is not an instant' }).optional(),
});

const node = z.object({ cluster, node: objectName });

/** Parameters of each route, from its path and query; throws `InputError` with what is wrong. */
export const parseParameters = {
  list: (request: Request) => checked(request, list),
  watch: (request: Request) => checked(request, watch),
  member: (request: Request) => parseRequest(request, member),
  log: (request: Request) => parseRequest(request, log),
  node: (request: Request) => parseRequest(request, node),
};

function checked<
  T extends { resource: ResourceDefinition; namespace?: string },
>(request: Request, schema: z.ZodType<T>): T {
  const parameters = parseRequest(request, schema);
  if (parameters.namespace && !parameters.resource.namespaced) {
    throw new InputError(`${parameters.resource.name} have no namespace.`);
  }
  return parameters;
}
