import { VolumeSwap } from '@stateful-apps/backstage-plugin-common';
import {
  appUidOf,
  exceedsGraceLimit,
  handOverOrder,
  needsFinalizer,
  podsOfSwap,
  projectObject,
  SNAPSHOT_KEYS,
} from '@stateful-apps/backstage-plugin-common/internal';
import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { finalizersPatch, patchOf } from '@stateful-apps/engine/operations';
import { describeStopping } from '@stateful-apps/engine/status';
import { isoTime } from '../../lib/clock';
import { PodObject } from '../../pods/podObject';
import { ActionContext, ActionHandler } from '../actions/ActionContext';
import { ActionUndoneError } from '../actions/errors';
import {
  appObjectRef,
  ObjectMeta,
  readClaim,
  readObject,
  sendPatch,
} from '../actions/objects';
import { deleteIfExists, readPod } from '../actions/pods';
import { readVolume } from './binding';
import { keepTrying } from './keepTrying';
import { handOver, incomingOf } from './prepareSwap';

const CLAIMS = 'persistentvolumeclaims';

/** The metadata of the PVC that the plan replaces, while it exists. */
export async function oldClaim(
  context: ActionContext,
  { claim, claimUid }: VolumeSwap,
): Promise<ObjectMeta | undefined> {
  const { metadata } = (await readClaim(context, claim)) ?? {};
  return metadata?.uid === claimUid ? metadata : undefined;
}

export async function setFinalizer(
  context: ActionContext,
  swap: VolumeSwap,
  isSet: boolean,
): Promise<void> {
  const found = await oldClaim(context, swap);
  if (!found || (isSet && found.deletionTimestamp)) return;
  const { finalizers = [], resourceVersion } = found;
  const { finalizer } = SNAPSHOT_KEYS;
  if (finalizers.includes(finalizer) === isSet) return;
  const patch = finalizersPatch(
    swap.claim,
    isSet
      ? [...finalizers, finalizer]
      : finalizers.filter(it => it !== finalizer),
  );
  await sendPatch(context, patch, { resourceVersion }, appObjectRef);
}

/** Another actor may have changed a volume while no backend ran. Deleting the PVC would then lose or empty it. */
async function isPrepared(
  context: ActionContext,
  swap: VolumeSwap,
): Promise<boolean> {
  // A PVC that had no volume to retain may have got one since.
  if (
    !swap.volume &&
    (await readClaim(context, swap.claim))?.status?.phase === 'Bound'
  )
    return false;
  try {
    const volumes = await Promise.all(
      [swap.volume, swap.source && incomingOf(context, swap)!.volume]
        .filter(Boolean)
        .map(name => readVolume(context, name)),
    );
    return volumes.every(
      ({ metadata, spec }) =>
        !metadata.deletionTimestamp &&
        spec.persistentVolumeReclaimPolicy === 'Retain' &&
        spec.claimRef?.name === (swap.claimUid ? swap.claim : swap.source),
    );
  } catch (error) {
    if (isNotFound(error)) return false;
    throw error;
  }
}

export function isNotFound(error: unknown): boolean {
  return error instanceof GatewayError && error.reason === 'not-found';
}

/** The prechecks do not run again for a resumed swap, and another PVC template may not fit the reserved volumes. */
async function requireSameSet(context: ActionContext): Promise<void> {
  const { ref, setUid, plan } = context.run;
  const set = projectObject(
    'statefulsets',
    await readObject(context, 'statefulsets', ref.name),
  );
  if (
    set &&
    appUidOf(set) === setUid &&
    set.status.updateRevision === plan.revision
  )
    return;
  throw new ActionUndoneError('The StatefulSet was changed or deleted.');
}

/** Deletes the pod that holds an old PVC, which need not be the pod that the plan saw. Returns it, if there is one. */
async function stopHolder(
  context: ActionContext,
  swap: VolumeSwap,
  name: string,
  graceLimit: number | undefined,
): Promise<PodObject | undefined> {
  // Read first: if the old PVC exists afterwards, this pod is not on the new one.
  const pod = await readPod(context, name);
  // The StatefulSet does not wait for a PVC that the pod template names, but the scheduler does.
  if (!pod || (swap.sharedBy && !pod.spec.nodeName)) return undefined;
  const { uid, deletionTimestamp } = pod.metadata;
  if (!swap.stalePodUids?.includes(uid) && !(await oldClaim(context, swap)))
    return undefined;
  const isLost =
    swap.lostPodUids?.includes(uid) &&
    !context
      .inputs()
      ?.nodes.some(it => it.name === pod.spec.nodeName && it.ready === 'True');
  const facts = projectObject('pods', pod);
  if (isLost || !deletionTimestamp)
    await deleteIfExists(
      context,
      { resource: 'pods', name },
      {
        uid,
        ...(facts &&
          exceedsGraceLimit(facts, graceLimit) && {
            gracePeriodSeconds: graceLimit,
          }),
        ...(isLost && { gracePeriodSeconds: 0 }),
      },
    );
  return pod;
}

/** Whether the PVC that a swap deletes first is still there. */
async function isUntouched(
  context: ActionContext,
  swap: VolumeSwap,
): Promise<boolean> {
  const metadata = swap.claimUid
    ? await oldClaim(context, swap)
    : (await readClaim(context, swap.source))?.metadata;
  return metadata !== undefined && !metadata.deletionTimestamp;
}

/** Deletes the old PVCs and their pods. With several PVCs, a finalizer keeps any pod from starting until all have stopped. */
export const swapVolumes: ActionHandler<'swap-volumes'> = async (
  { swaps, graceLimitSeconds, scaleTo },
  context,
) => {
  const untouched = await Promise.all(
    swaps.map(it => isUntouched(context, it)),
  );
  const left = swaps.filter((_, index) => untouched[index]);
  if (left.length === swaps.length) await requireSameSet(context);
  for (const swap of left) {
    // Once a PVC is deleted, the swap must finish. The next step reports a vacant PVC that got another volume.
    if (!swap.claimUid && left.length < swaps.length) continue;
    if (await isPrepared(context, swap)) continue;
    const why = `A volume of PVC ${swap.claim} is no longer retained or reserved.`;
    throw left.length === swaps.length
      ? new ActionUndoneError(why)
      : new Error(why);
  }
  await keepTrying(context, async () => {
    if (scaleTo && left.length > 0)
      await sendPatch(
        context,
        patchOf('statefulsets', context.run.ref.name, {
          spec: { replicas: scaleTo },
        }),
      );
    for (const swap of handOverOrder(swaps).first)
      await handOver(context, swap);
    for (const swap of needsFinalizer(swaps) ? left : [])
      await setFinalizer(context, swap, true);
    for (const { claim, claimUid } of left.filter(it => it.claimUid))
      await deleteIfExists(
        context,
        { resource: CLAIMS, name: claim },
        { uid: claimUid },
      );
  });
  await keepTrying(context, async () => {
    const running = new Map<string, PodObject>();
    for (const swap of swaps)
      for (const name of podsOfSwap(swap)) {
        const pod = await stopHolder(context, swap, name, graceLimitSeconds);
        if (pod) running.set(name, pod);
      }
    const pods = [...running.values()].flatMap(
      it => projectObject('pods', it) ?? [],
    );
    if (running.size > 0)
      throw new Error(
        describeStopping(pods, isoTime(context.clock)) ||
          `Waiting for ${[...running.keys()].join(', ')} to stop.`,
      );
    for (const swap of handOverOrder(swaps).last) await handOver(context, swap);
    for (const swap of swaps) await setFinalizer(context, swap, false);
    for (const swap of swaps) {
      if (await oldClaim(context, swap))
        throw new Error(
          `PVC ${swap.claim} is still Terminating. Check which pod or finalizer holds it.`,
        );
    }
  });
  return 'The pods have stopped, and the old PVCs are gone.';
};
