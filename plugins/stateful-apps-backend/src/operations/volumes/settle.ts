import { VolumeSwap } from '@stateful-apps/backstage-plugin-common';
import {
  BINDING_ONLY,
  isForwardOnly,
  podsOfSwap,
} from '@stateful-apps/backstage-plugin-common/internal';
import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import {
  NewClaim,
  patchOf,
  PatchRequest,
  restoredMetadata,
  wakePatch,
} from '@stateful-apps/engine/operations';
import { ActionContext, ActionHandler } from '../actions/ActionContext';
import { isObstacle, isOutcomeUnknown } from '../actions/errors';
import {
  appObjectRef,
  readClaim,
  readObject,
  sendPatch,
} from '../actions/objects';
import { deleteIfExists } from '../actions/pods';
import { readVolume, rebind, reserve, setPolicyIfBound } from './binding';
import { keepTrying } from './keepTrying';
import { incomingOf } from './prepareSwap';
import { rescheduleIfMisplaced } from './rescheduleIfMisplaced';
import { removeStagingPod } from './stageVolumes';
import { isNotFound, oldClaim, setFinalizer } from './swap';

async function patchClaim(
  context: ActionContext,
  name: string,
  body: PatchRequest['body'],
): Promise<void> {
  const patch = patchOf('persistentvolumeclaims', name, body);
  await sendPatch(context, patch, undefined, appObjectRef);
}

/**
 * The replica's PVC is created here if the StatefulSet has not done so, because
 * with `OrderedReady` that waits for pods that may never become ready.
 */
async function bindIncoming(
  context: ActionContext,
  swap: VolumeSwap,
): Promise<void> {
  const { claim: name, pod, manifest } = swap;
  const set = await readObject<{
    spec: { volumeClaimTemplates?: Array<{ metadata: NewClaim }> };
  }>(context, 'statefulsets', context.run.ref.name);
  const template = set?.spec.volumeClaimTemplates?.find(
    it => `${it.metadata.name}-${pod}` === name,
  )?.metadata;
  const claim = restoredMetadata(context.inputs(), swap, template);
  const { labels } = claim;
  await rebind(context, incomingOf(context, swap)!, claim);
  if (!manifest) await patchClaim(context, name, { metadata: { labels } });
  else if (set)
    await patchClaim(context, name, {
      metadata: {
        labels,
        annotations: manifest.annotations,
        managedFields: BINDING_ONLY,
      },
    });
}

/** @returns what is left to an operator. The data is back, so a refusal does not fail the restore. */
async function reapplyAttributes(
  context: ActionContext,
  { claim, attributesClass }: VolumeSwap,
): Promise<string> {
  if (!attributesClass) return '';
  try {
    await patchClaim(context, claim, {
      spec: { volumeAttributesClassName: attributesClass },
    });
    return '';
  } catch (error) {
    if (!(error instanceof GatewayError) || isOutcomeUnknown(error))
      throw error;
    return ` Set the volumeAttributesClassName of PVC ${claim} to ${attributesClass} yourself, because that was refused: ${error.message}`;
  }
}

/** Returns the incoming volume to its PVC, and deletes both if this restore created them. */
async function revert(context: ActionContext, swap: VolumeSwap): Promise<void> {
  const { source: name, staging } = swap;
  await setFinalizer(context, swap, false);
  const incoming = incomingOf(context, swap);
  if (!staging) {
    const { labels, annotations } = swap.keptMetadata ?? {};
    const metadata = { name, labels: swap.sourceLabels ?? labels, annotations };
    if (incoming) await rebind(context, incoming, metadata);
    return;
  }
  if (!(await removeStagingPod(context, swap)))
    throw new Error(`Waiting for pod ${name} to stop.`);
  const volume =
    incoming?.volume ?? (await readClaim(context, name))?.spec.volumeName;
  const found =
    volume &&
    (await readVolume(context, volume).catch(error => {
      if (!isNotFound(error)) throw error;
    }));
  if (found && found.spec.persistentVolumeReclaimPolicy !== 'Delete')
    await rebind(
      context,
      { volume, policy: 'Delete' },
      (staging as { metadata: NewClaim }).metadata,
    );
  const { uid } = (await readClaim(context, name))?.metadata ?? {};
  if (uid)
    await deleteIfExists(
      context,
      { resource: 'persistentvolumeclaims', name },
      { uid },
    );
}

/** Ends the controller's backoff, which grew while the PVCs were Terminating. */
async function wakeController(context: ActionContext): Promise<void> {
  const { ref, id } = context.run;
  await sendPatch(context, wakePatch(ref.name, id)).catch(error => {
    // If a rule rejects the patch, the pods only start later.
    if (!isNotFound(error) && !isObstacle(error)) throw error;
  });
}

/** `deleted` means that something else deleted the PVC, which did not get the incoming volume. */
type Outcome = 'swapped' | 'set-aside' | 'reverted' | 'deleted';

async function settle(
  context: ActionContext,
  swap: VolumeSwap,
): Promise<Outcome> {
  const { volume, claim, claimUid, policy } = swap;
  const old = await oldClaim(context, swap);
  if (!swap.source && !old) return 'set-aside';
  const incoming =
    !old &&
    (claimUid || isForwardOnly(context.run)) &&
    incomingOf(context, swap);
  // A PVC that came before the reservation, or that does not fit it, has another volume.
  const bound = (await readClaim(context, claim))?.spec.volumeName;
  if (
    incoming &&
    (bound ?? incoming.volume) === incoming.volume &&
    (await readVolume(context, incoming.volume)).spec.claimRef?.name === claim
  ) {
    await bindIncoming(context, swap);
    return 'swapped';
  }
  // Without a reservation, the successor of a Terminating PVC would be empty.
  if (volume && old?.deletionTimestamp)
    await reserve(context, volume, claim, { uid: claimUid });
  await revert(context, swap);
  if (!volume) return isForwardOnly(context.run) ? 'deleted' : 'reverted';
  if (!old || old.deletionTimestamp) return 'deleted';
  await setPolicyIfBound(context, volume, claim, policy);
  return 'reverted';
}

/** Runs a task for each swap, so that one failure leaves no other volume unsettled. */
function forEachSwap<T>(
  context: ActionContext,
  swaps: readonly VolumeSwap[],
  task: (swap: VolumeSwap) => Promise<T>,
): Promise<Map<VolumeSwap, T>> {
  const results = new Map<VolumeSwap, T>();
  return keepTrying(context, async () => {
    const errors: unknown[] = [];
    for (const swap of swaps.filter(it => !results.has(it))) {
      await task(swap).then(
        result => results.set(swap, result),
        error => errors.push(error),
      );
    }
    if (errors.length > 0) throw errors[0];
    return results;
  });
}

/**
 * Leaves every volume bound and with its own reclaim policy. Each PVC's state
 * decides the direction, so this also rolls back a restore that stops early.
 */
export const settleVolumes: ActionHandler<'settle-volumes'> = async (
  { swaps },
  context,
) => {
  const outcomes = await forEachSwap(context, swaps, it => settle(context, it));
  const swapped = swaps.filter(it => outcomes.get(it) === 'swapped');
  if (swapped.length > 0)
    await keepTrying(context, () => wakeController(context));
  const kept = swaps.filter(
    it => it.volume && ['swapped', 'set-aside'].includes(outcomes.get(it)!),
  );
  await forEachSwap(context, kept, it =>
    rebind(context, it, { ...it.keptMetadata, name: it.kept }),
  );
  const mounts = swapped.flatMap(swap =>
    podsOfSwap(swap).map(pod => ({ pod, ...incomingOf(context, swap)! })),
  );
  await keepTrying(context, () => rescheduleIfMisplaced(context, mounts));
  const deleted = swaps.find(it => outcomes.get(it) === 'deleted');
  if (deleted) {
    throw new Error(
      !deleted.volume
        ? `PVC ${deleted.claim} did not get the restored volume. Plan the restore again.`
        : `PVC ${deleted.claim} was deleted, and did not get the restored volume. Its volume was ${deleted.volume}, with the reclaim policy ${deleted.policy}. If the PVC is still Terminating, select Rescue the data.`,
    );
  }
  if (swapped.length === 0)
    return 'No volume was replaced, and the preparations were reverted.';
  let result = `Restored: ${swapped.map(it => it.claim).join(', ')}.`;
  if (kept.length > 0)
    result += ` The earlier data is on PVC ${kept.map(it => it.kept).join(', ')}.`;
  for (const swap of swapped) result += await reapplyAttributes(context, swap);
  return result;
};
