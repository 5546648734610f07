import { apiErrors } from '../../machinery/apiErrors';
import { verbsOf } from '../discovery/verbsOf';
import { VIRTUAL_RESOURCES } from '../discovery/virtualResources';
import { routeErrors } from '../routeErrors';
import { ResourceContext } from '../RequestContext';
import { accessReviews } from './accessReviews';
import { createObject } from './createObject';
import { deleteCollection } from './deleteCollection';
import { deleteObject } from './deleteObject';
import { listObjects } from './listObjects';
import { nodeProxy } from './nodeProxy';
import { podLog } from './podLog';
import { podProxy } from './podProxy';
import { serveEviction } from './serveEviction';
import { serveObject } from './serveObject';
import { serveScale } from './serveScale';
import { watchObjects } from './watchObjects';

type Handler = (context: ResourceContext) => void | Promise<void>;

const MAIN = new Map<string, Handler>([
  ['get', serveObject],
  ['list', listObjects],
  ['watch', watchObjects],
  ['create', createObject],
  ['update', serveObject],
  ['patch', serveObject],
  ['delete', deleteObject],
  ['deletecollection', deleteCollection],
]);

const SUBRESOURCES = new Map<string, Handler>([
  ['nodes/proxy', nodeProxy],
  ['pods/eviction', serveEviction],
  ['pods/exec', expectUpgrade],
  ['pods/log', podLog],
  ['pods/portforward', expectUpgrade],
  ['pods/proxy', podProxy],
  ['statefulsets/scale', serveScale],
]);

/** Routes a resource request to its handler. Throws 404 and 405. */
export async function serveResource(context: ResourceContext): Promise<void> {
  const { definition, target } = context;
  await handlerOf(definition, target)(context);
}

function handlerOf(
  definition: ResourceContext['definition'],
  { verb, name, subresource }: ResourceContext['target'],
): Handler {
  if (subresource !== undefined) {
    if (!definition.subresources?.includes(subresource)) {
      throw routeErrors.notServed();
    }
    return SUBRESOURCES.get(`${definition.name}/${subresource}`) ?? serveObject;
  }
  const isServed = verbsOf(definition).includes(verb);
  const needsName = ['update', 'patch'].includes(verb);
  if (!isServed || (needsName && !name) || (verb === 'create' && name)) {
    throw routeErrors.methodNotAllowed();
  }
  return VIRTUAL_RESOURCES.includes(definition)
    ? accessReviews
    : MAIN.get(verb)!;
}

function expectUpgrade(): never {
  throw apiErrors.badRequest('Upgrade request required');
}
