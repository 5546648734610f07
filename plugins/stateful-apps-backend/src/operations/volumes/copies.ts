import { toError } from '@backstage/errors';
import {
  COPY_KEYS,
  projectObject,
} from '@stateful-apps/backstage-plugin-common/internal';
import { ActionContext, ActionHandler } from '../actions/ActionContext';
import { ActionUndoneError } from '../actions/errors';
import { appObjectRef, readObject } from '../actions/objects';
import { deleteIfExists, readPod } from '../actions/pods';
import { retryFor } from '../actions/retryFor';
import { LockLostError } from '../journal/RepairJournal';
import { keepTrying } from './keepTrying';

/** Kubernetes creates the PVCs within a second, unless it is refused. */
const CLAIMS_MS = 60_000;

/** @returns the UID of the pod, which an earlier attempt may have created. */
async function createPod(
  context: ActionContext,
  manifest: { metadata: { name: string } },
): Promise<string> {
  const { gateway, signal, isRepeated, run } = context;
  const { name } = manifest.metadata;
  const found = await keepTrying(context, () => readPod(context, name));
  if (!found) {
    const ref = appObjectRef(context, 'pods', name);
    const created = await gateway.createObject(ref, manifest, { signal });
    return (created as { metadata: { uid: string } }).metadata.uid;
  }
  if (isRepeated && found.metadata.labels?.[COPY_KEYS.of])
    return found.metadata.uid;
  throw new ActionUndoneError(
    `Pod ${name} exists already. See what it is with: kubectl -n ${run.ref.namespace} describe pod ${name}`,
  );
}

/** A copy is listed, and expires, by its PVCs. So a pod that gets none is deleted again. */
export const createCopy: ActionHandler<'create-copy'> = async (
  { manifest, claims },
  context,
) => {
  const { name } = manifest.metadata;
  const uid = await createPod(context, manifest);
  try {
    await retryFor(context, CLAIMS_MS, async () => {
      for (const claim of claims) {
        const found = projectObject(
          'persistentvolumeclaims',
          await readObject(context, 'persistentvolumeclaims', claim),
        );
        if (found?.owner?.uid !== uid)
          throw new Error(
            found
              ? `Another PVC has the name ${claim}.`
              : `Kubernetes did not create PVC ${claim}. Check the namespace's events for a quota or a policy that rejects it.`,
          );
      }
    });
  } catch (error) {
    context.signal.throwIfAborted();
    if (error instanceof LockLostError) throw error;
    await keepTrying(context, () =>
      deleteIfExists(context, { resource: 'pods', name }, { uid }),
    );
    throw new ActionUndoneError(
      `${toError(error).message} Pod ${name} was deleted again.`,
    );
  }
  return `Created pod ${name}, with PVC ${claims.join(', ')}.`;
};

export const deleteCopy: ActionHandler<'delete-copy'> = async (
  { pod: name, podUid: uid },
  context,
) => {
  const found = await keepTrying(context, () => readPod(context, name));
  if (found?.metadata.uid !== uid) return `Pod ${name} is gone.`;
  if (!found.metadata.labels?.[COPY_KEYS.of])
    throw new ActionUndoneError(
      `Pod ${name} lacks the label ${COPY_KEYS.of}, so it is not deleted as a copy.`,
    );
  await keepTrying(context, () =>
    deleteIfExists(context, { resource: 'pods', name }, { uid }),
  );
  return `Deleted pod ${name}.`;
};
