import { apiErrors } from '../../machinery/apiErrors';
import { mediaTypeOf } from '../mediaTypeOf';
import { readObject } from '../readObject';
import { ResourceContext } from '../RequestContext';
import { routeErrors } from '../routeErrors';
import { applyObject } from './applyObject';
import { changeObject } from './changeObject';
import { readPatch } from './readPatch';
import { APPLY_PATCH, readWriteOptions } from './readWriteOptions';
import { sendObject } from './sendObject';

/** `GET`, `PUT` and `PATCH` of one object or of its `status`. */
export async function serveObject(context: ResourceContext): Promise<void> {
  const { definition, target, services, request } = context;
  const name = target.name!;
  if (target.verb === 'get') {
    const { store } = services;
    const object = store.get(definition.name, target.namespace, name);
    if (!object) throw apiErrors.notFound(definition, name);
    await sendObject(context, 200, object);
    return;
  }
  const options = readWriteOptions(context);
  if (target.verb === 'update') {
    const { value, report } = await readObject(request, definition.kind);
    const changed = changeObject(context, options, {
      make: () => value,
      report,
    });
    await sendObject(context, 200, changed);
  } else if (target.verb !== 'patch') {
    throw routeErrors.methodNotAllowed();
  } else if (mediaTypeOf(request) === APPLY_PATCH) {
    await applyObject(context, options);
  } else {
    const change = await readPatch(context);
    await sendObject(context, 200, changeObject(context, options, change));
  }
}
