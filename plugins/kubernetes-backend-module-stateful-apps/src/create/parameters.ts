import { InputError } from '@backstage/errors';
import {
  WRITABLE_RESOURCES,
  WritableResourceVerb,
} from '@stateful-apps/backstage-plugin-node';
import { Request } from 'express';
import { z } from 'zod';
import { parameterSchemas, parseRequest } from '../http/parameters';

const { cluster, namespace, objectName, uid, flag: dryRun } = parameterSchemas;

/** One `key=value` label. */
const LABEL =
  /^[A-Za-z0-9][\w./-]{0,316}=[A-Za-z0-9]([\w.-]{0,61}[A-Za-z0-9])?$/;

const resource = z
  .string()
  .refine(
    name => Object.hasOwn(WRITABLE_RESOURCES, name),
    'is not a supported resource',
  )
  .transform(
    name => WRITABLE_RESOURCES[name as keyof typeof WRITABLE_RESOURCES],
  );

const object = z.object({
  cluster,
  resource,
  namespace: namespace.optional(),
  name: objectName,
});

const get = object;
const list = z.object({
  cluster,
  resource,
  namespace,
  labelSelector: z
    .string()
    .max(4096)
    .refine(
      text => text.split(',').every(label => LABEL.test(label)),
      'is not a list of labels',
    ),
});
const apply = object.extend({
  dryRun,
  takesEdits: parameterSchemas.flag.optional(),
  handsOver: parameterSchemas.flag.optional(),
});
const remove = object.extend({ dryRun, uid });

/** Parses the parameters of the object routes. Throws `InputError`. */
export const parseObjectParameters = {
  get: (request: Request) => checked(request, get, 'get'),
  list: (request: Request) => checked(request, list, 'list'),
  apply: (request: Request) => checked(request, apply, 'apply'),
  remove: (request: Request) => checked(request, remove, 'delete'),
};

/**
 * Also checks that the resource allows the verb, and that a namespace is given
 * only if it needs one.
 */
function checked<
  T extends Pick<z.infer<typeof object>, 'resource' | 'namespace'>,
>(request: Request, schema: z.ZodType<T>, verb: WritableResourceVerb): T {
  const parameters = parseRequest(request, schema);
  const { name, namespaced, verbs } = parameters.resource;
  if (!verbs.includes(verb)) {
    throw new InputError(`The gateway cannot ${verb} ${name}.`);
  }
  if (namespaced !== (parameters.namespace !== undefined)) {
    throw new InputError(
      `${name} ${namespaced ? 'require a namespace' : 'have no namespace'}.`,
    );
  }
  return parameters;
}
