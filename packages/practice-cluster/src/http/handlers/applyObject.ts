import { decodeObject } from '../../machinery/decodeObject';
import { applyConfiguration } from '../../machinery/fields/applyConfiguration';
import { conflictError } from '../../machinery/fields/conflictError';
import { managedFields } from '../../machinery/fields/managedFields';
import { Manager } from '../../machinery/fields/Manager';
import { syncLastApplied } from '../../machinery/fields/syncLastApplied';
import { trackUpdate } from '../../machinery/fields/trackUpdate';
import { WriteOrigin } from '../../machinery/fields/WriteOrigin';
import { emptyObject } from '../../machinery/schema/emptyObject';
import { ResourceDefinition } from '../../machinery/ResourceDefinition';
import { ApiError, KubeObject } from '../../types';
import { authorize } from '../authorize';
import { ResourceContext } from '../RequestContext';
import { apiErrors } from '../../machinery/apiErrors';
import { readConfiguration } from './readConfiguration';
import { WriteOptions } from './readWriteOptions';
import { sendObject } from './sendObject';
import { storeChange } from './storeChange';
import { storeNewObject } from './storeNewObject';
import { writeOrigin } from './writeOrigin';

/** The manager of fields that were written before managers were tracked. */
const BEFORE_FIRST_APPLY = 'before-first-apply';

/** `PATCH` with server-side apply. */
export async function applyObject(
  context: ResourceContext,
  options: WriteOptions,
): Promise<void> {
  const { definition, target, services } = context;
  const configuration = await readConfiguration(context, options);
  const origin = writeOrigin(context, options);
  const name = target.name!;
  const current = services.store.get(definition.name, target.namespace, name);
  if (current) {
    const changed = applyChange(context, options, current, configuration);
    await sendObject(context, 200, changed);
    return;
  }
  if (target.subresource) throw apiErrors.notFound(definition, name);
  authorize(context.user, { ...target, verb: 'create' });
  const { uid } = configuration.metadata ?? {};
  if (uid) {
    throw apiErrors.conflict(
      definition,
      name,
      `uid mismatch: the provided object specified uid ${uid}, and no existing object was found`,
    );
  }
  const empty = { ...emptyObject(definition.name), metadata: { name } };
  const result = applyConfiguration(origin, [], empty, configuration);
  const object = convert(definition, result.object, configuration);
  const created = storeNewObject(context, options, object, draft =>
    managedFields.set(draft, result.managers),
  );
  await sendObject(context, 201, created);
}

function applyChange(
  context: ResourceContext,
  options: WriteOptions,
  current: KubeObject,
  configuration: Record<string, any>,
): KubeObject {
  const origin = writeOrigin(context, options);
  const live = structuredClone(current);
  delete live.metadata.managedFields;
  const result = applyConfiguration(
    origin,
    managersOf(origin, current),
    live,
    configuration,
  );
  if (result.conflicts.length > 0 && !options.force) {
    throw conflictError(result.conflicts);
  }
  const wanted = convert(context.definition, result.object, configuration);
  syncLastApplied(origin.manager, wanted, configuration);
  wanted.metadata.resourceVersion = configuration.metadata?.resourceVersion;
  return storeChange(context, options, { current, wanted }, next =>
    managedFields.set(next, result.managers),
  );
}

/** A decoding error at this late stage returns 500, as in the real API. */
function convert(
  definition: ResourceDefinition,
  object: Record<string, any>,
  { metadata = {} }: Record<string, any>,
): KubeObject {
  const { group, version, kind } = definition;
  const { namespace = '', name = '' } = metadata;
  const type = `${group}/${version}, Kind=${kind}`;
  try {
    return decodeObject(
      definition,
      object,
      undefined,
      `failed to convert new object (${namespace}/${name}; ${type}) to proper version: unable to convert unstructured object to ${type}`,
    );
  } catch (error) {
    throw new ApiError(500, '', (error as Error).message);
  }
}

function managersOf(origin: WriteOrigin, current: KubeObject): Manager[] {
  const known = managedFields.decode(current.metadata.managedFields) ?? [];
  if (known.length > 0) return known;
  return trackUpdate(
    { ...origin, manager: BEFORE_FIRST_APPLY, subresource: undefined },
    [],
    emptyObject(origin.resource),
    current,
  );
}
