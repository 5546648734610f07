import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { isDeepStrictEqual } from 'node:util';
import { ActionContext, ActionHandler } from './ActionContext';
import { objectRef } from './pods';
import { retryFor } from './retryFor';

type Json = Record<string, unknown>;

/**
 * The JSON merge patch from one object to another. Arrays are replaced whole,
 * and removed fields become `null`.
 */
function mergePatchOf(from: Json, to: Json): Json {
  const patch: Json = {};
  for (const key of new Set([...Object.keys(from), ...Object.keys(to)])) {
    const [before, after] = [from[key], to[key]];
    if (isDeepStrictEqual(before, after)) continue;
    if (isObject(before) && isObject(after)) {
      patch[key] = mergePatchOf(before, after);
    } else patch[key] = after ?? null;
  }
  return patch;
}

function isObject(value: unknown): value is Json {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

const RESTARTED_AT = 'kubectl.kubernetes.io/restartedAt';

const RETRY_MS = 15_000;

type Template = Record<string, unknown>;

/** The equivalent of `kubectl scale`, `rollout restart` and `rollout undo`. */
export const changeSet: ActionHandler<'change-set'> = async (
  { setUid: uid, change },
  context,
) => {
  const { gateway, run, signal } = context;
  const { name } = run.ref;
  const patch = (spec: object, resourceVersion?: string) =>
    gateway.patchObject(
      objectRef(context, 'statefulsets', name),
      { metadata: { uid, resourceVersion }, spec },
      { signal },
    );
  if ('replicas' in change) {
    const { replicas } = change;
    await patch({ replicas });
    return `Scaled StatefulSet ${name} to ${replicas} ${
      replicas === 1 ? 'replica' : 'replicas'
    }.`;
  }
  if ('restartedAt' in change) {
    const annotations = { [RESTARTED_AT]: change.restartedAt };
    await patch({ template: { metadata: { annotations } } });
    return `Started a rolling restart of StatefulSet ${name}.`;
  }
  const { revision } = change;
  const { $patch, ...wanted } = templateOf(
    (await read(context, 'controllerrevisions', revision)).data,
  );
  // The patch is pinned to the version that was read. Status updates change
  // that version often, so retry.
  await retryFor(context, RETRY_MS, async () => {
    const set = await read(context, 'statefulsets', name);
    const template = mergePatchOf(templateOf(set), wanted);
    await patch({ template }, set.metadata.resourceVersion);
  });
  return `Started the rollback of StatefulSet ${name} to revision ${revision}.`;
};

async function read(
  context: ActionContext,
  resource: 'statefulsets' | 'controllerrevisions',
  name: string,
): Promise<any> {
  const { gateway, signal } = context;
  const ref = objectRef(context, resource, name);
  const object = await gateway.getObject(ref, { signal });
  if (object) return object;
  throw new GatewayError('not-found', `${resource}/${name} was not found.`);
}

function templateOf(object: { spec?: { template?: Template } }): Template {
  const template = object?.spec?.template;
  if (template) return template;
  throw new Error('The StatefulSet or its revision has no pod template.');
}
