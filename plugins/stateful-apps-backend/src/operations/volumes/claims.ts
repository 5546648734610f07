import {
  ANNOTATION_PREPARED_FOR,
  shellCommand,
} from '@stateful-apps/backstage-plugin-common/internal';
import {
  expansionPatch,
  preparedClaim,
} from '@stateful-apps/engine/operations';
import { sleep } from '../../lib/clock';
import { ActionContext, ActionHandler } from '../actions/ActionContext';
import { ActionUndoneError, isOutcomeUnknown } from '../actions/errors';
import { readClaim, requireInputs, sendPatch } from '../actions/objects';
import { deleteIfExists, objectRef } from '../actions/pods';
import { LockLostError } from '../journal/RepairJournal';

/** Raises the storage requests. The next step waits for the volumes. */
export const expandClaims: ActionHandler<'expand-claims'> = async (
  { claims, size },
  context,
) => {
  for (const { claim, claimUid: uid } of claims) {
    await sendPatch(context, expansionPatch(claim, size), { uid });
    await context.note(`PVC ${claim} requests ${size}.`);
  }
  return `All PVCs request ${size}.`;
};

const BIND_MS = 3 * 60_000;
const POLL_MS = 2_000;

/** Proves that the StorageClass and the quota give every server a volume, before any server depends on that. */
export const createClaims: ActionHandler<'create-claims'> = async (
  { claims, storage, isBoundLater },
  context,
) => {
  const { gateway, signal } = context;
  const set = requireInputs(context).statefulSet;
  const names = claims.map(({ claim }) => claim);
  try {
    for (const each of claims) {
      const found = await readClaim(context, each.claim);
      if (!found) {
        await gateway.createObject(
          objectRef(context, 'persistentvolumeclaims', each.claim),
          preparedClaim(set, storage, each),
          { signal },
        );
      } else if (
        found.metadata.annotations?.[ANNOTATION_PREPARED_FOR] !== set.uid ||
        found.metadata.deletionTimestamp
      ) {
        throw new Error(`Another PVC has the name ${each.claim}.`);
      }
    }
    if (isBoundLater) return `Created: ${names.join(', ')}.`;
    await awaitBound(context, names);
    return `Created and bound: ${names.join(', ')}.`;
  } catch (error) {
    signal.throwIfAborted();
    if (error instanceof LockLostError || isOutcomeUnknown(error)) throw error;
    for (const name of names) {
      const { metadata } = (await readClaim(context, name)) ?? {};
      if (metadata?.annotations?.[ANNOTATION_PREPARED_FOR] !== set.uid)
        continue;
      const ref = { resource: 'persistentvolumeclaims', name } as const;
      await deleteIfExists(context, ref, { uid: metadata.uid });
    }
    throw new ActionUndoneError(
      `${(error as Error).message} The new PVCs were deleted again, and ${set.name} was not changed.`,
    );
  }
};

async function awaitBound(
  context: ActionContext,
  names: string[],
): Promise<void> {
  const { clock, signal, run } = context;
  const since = clock.elapsed();
  for (const name of names) {
    while ((await readClaim(context, name))?.status?.phase !== 'Bound') {
      if (clock.elapsed() - since >= BIND_MS) {
        const events = shellCommand`kubectl -n ${run.ref.namespace} get events --field-selector involvedObject.name=${name}`;
        throw new Error(
          `PVC ${name} got no volume within 3 minutes, so its StorageClass does not work here. Its events show why: “${events}”.`,
        );
      }
      await sleep(clock, POLL_MS, signal);
      signal.throwIfAborted();
    }
  }
}
