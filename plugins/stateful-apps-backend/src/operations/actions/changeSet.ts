import {
  RESTARTED_AT,
  templateOfRevision,
} from '@stateful-apps/backstage-plugin-common/internal';
import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import {
  changedSpec,
  patchOf,
  returnTemplate,
  specPatch,
} from '@stateful-apps/engine/operations';
import { ActionContext, ActionHandler } from './ActionContext';
import { sendPatch } from './objects';
import { objectRef } from './pods';
import { PINNED_RETRY_MS, retryFor } from './retryFor';

/** The equivalent of `kubectl scale`, `set image`, `rollout restart` and `rollout undo`. */
export const changeSet: ActionHandler<'change-set'> = async (
  { setUid: uid, change, isPaced },
  context,
) => {
  const { name } = context.run.ref;
  const patch = (spec: object) =>
    sendPatch(context, patchOf('statefulsets', name, { spec }), { uid });
  const readSet = async () => {
    const set = await read(context, 'statefulsets', name);
    if (!isPaced || set.spec.updateStrategy?.type === 'OnDelete') return set;
    throw new Error(
      `Something else has changed the update strategy of ${name}, so its pod template was not changed.`,
    );
  };
  if ('replicas' in change) {
    const { replicas } = change;
    await patch({ replicas });
    return `Scaled StatefulSet ${name} to ${replicas} ${replicas === 1 ? 'replica' : 'replicas'}.`;
  }
  if ('restartedAt' in change) {
    const annotations = { [RESTARTED_AT]: change.restartedAt };
    await patch({ template: { metadata: { annotations } } });
    return `Started a rolling restart of StatefulSet ${name}.`;
  }
  const restored =
    'revision' in change
      ? templateOfRevision(
          await read(context, 'controllerrevisions', change.revision),
        )
      : undefined;
  if ('revision' in change && !restored)
    throw new Error(`Revision ${change.revision} has no pod template.`);
  await retryFor(context, PINNED_RETRY_MS, async () => {
    const { metadata, spec } = await readSet();
    await sendPatch(
      context,
      specPatch(name, spec, changedSpec(spec, change, restored)),
      { uid, resourceVersion: metadata.resourceVersion },
    );
  });
  if ('image' in change)
    return `The pod template of ${name} has the image ${change.image}.`;
  await retryFor(context, PINNED_RETRY_MS, () => handBackTemplate(context));
  return 'revision' in change
    ? `Started the rollback of StatefulSet ${name} to revision ${change.revision}.`
    : `New servers of ${name} wait for ${change.bootstrapExpect} servers.`;
};

/** Without this, the next server-side apply after a rollback would report a conflict. */
async function handBackTemplate(context: ActionContext): Promise<void> {
  const { name } = context.run.ref;
  const { metadata } = await read(context, 'statefulsets', name);
  const managedFields = returnTemplate(metadata, RESTARTED_AT);
  if (!managedFields) return;
  const { uid, resourceVersion } = metadata;
  const patch = patchOf('statefulsets', name, { metadata: { managedFields } });
  await sendPatch(context, patch, { uid, resourceVersion });
}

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
