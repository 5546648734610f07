import { evictPod } from '../../controllers/evictPod';
import { apiErrors } from '../../machinery/apiErrors';
import { isPlainObject } from '../../machinery/patch/isPlainObject';
import { readObject } from '../readObject';
import { ResourceContext } from '../RequestContext';
import { respond } from '../respond';
import { routeErrors } from '../routeErrors';
import { findPod } from './findPod';
import { parseDeleteOptions } from './parseDeleteOptions';

/** `POST pods/NAME/eviction`. */
export async function serveEviction(context: ResourceContext): Promise<void> {
  const { target, services, request, url } = context;
  if (target.verb !== 'create') throw routeErrors.methodNotAllowed();
  const { value } = await readObject(request, 'Eviction');
  const { metadata, deleteOptions } = value as Record<string, any>;
  const { name, namespace } = findPod(context).metadata;
  if (metadata?.name !== name) {
    throw apiErrors.badRequest(
      'name in URL does not match name in Eviction object',
    );
  }
  const options = parseDeleteOptions({
    dryRun: url.searchParams.getAll('dryRun'),
    ...(isPlainObject(deleteOptions) ? deleteOptions : {}),
  });
  evictPod(services.store, namespace, name, options);
  await respond.value(context, 201, {
    kind: 'Status',
    apiVersion: 'v1',
    metadata: {},
    status: 'Success',
    code: 201,
  });
}
