import { VolumeSwap } from '@stateful-apps/backstage-plugin-common';
import {
  PodFacts,
  projectObject,
  SNAPSHOT_KEYS,
} from '@stateful-apps/backstage-plugin-common/internal';
import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { withAppResources } from '@stateful-apps/engine/operations';
import { ActionContext, ActionHandler } from '../actions/ActionContext';
import { isOutcomeUnknown } from '../actions/errors';
import { appObjectRef, readClaim, readObject } from '../actions/objects';
import { deleteIfExists } from '../actions/pods';
import { readVolume } from './binding';
import { keepTrying } from './keepTrying';
import { incomingOf } from './prepareSwap';

/** How long a staging pod may be unschedulable beside its replica, whose node may simply be full. */
const SCHEDULE_MS = 30_000;
const NO_ROOM = /Insufficient|Too many pods|max volume count/;

type StagingClaim = {
  metadata: { annotations?: Record<string, string> };
  spec: { storageClassName?: string };
};

async function readStagingPod(
  context: ActionContext,
  name: string,
): Promise<PodFacts | undefined> {
  const pod = projectObject('pods', await readObject(context, 'pods', name));
  return pod?.labels[SNAPSHOT_KEYS.staging] ? pod : undefined;
}

/** Deletes a swap's staging pod, and returns whether it is gone. It runs nothing, so a lost node need not confirm that. */
export async function removeStagingPod(
  context: ActionContext,
  { source: name }: VolumeSwap,
): Promise<boolean> {
  const pod = await readStagingPod(context, name);
  if (!pod) return true;
  const isLost = context
    .inputs()
    ?.nodes.some(it => it.name === pod.nodeName && it.ready !== 'True');
  await deleteIfExists(
    context,
    { resource: 'pods', name },
    { uid: pod.uid, ...(isLost && { gracePeriodSeconds: 0 }) },
  );
  return false;
}

/** @returns why a pod was refused, as by a quota or a missing permission. The restore then continues without it. */
async function createPods(
  context: ActionContext,
  swaps: readonly VolumeSwap[],
): Promise<string | undefined> {
  const { gateway, signal } = context;
  const create = (name: string, pod: object) =>
    gateway
      .createObject(appObjectRef(context, 'pods', name), pod, { signal })
      .then(
        () => undefined,
        error => {
          if (!(error instanceof GatewayError) || isOutcomeUnknown(error))
            throw error;
          return error.message;
        },
      );
  const set = context.inputs()?.statefulSet;
  let refusal;
  for (const { source, stagingPod } of swaps) {
    if (!stagingPod || (await readStagingPod(context, source))) continue;
    let why = await create(source, stagingPod);
    if (why && set)
      why = await create(source, withAppResources(stagingPod, set));
    refusal ??= why;
  }
  return refusal;
}

/**
 * Creates the staging PVC of one swap.
 *
 * @param refusal - Why any staging pod was refused. Each PVC then takes its node
 * from the plan, because the scheduler could pick a node that the plan gave to another.
 */
async function createClaim(
  context: ActionContext,
  { source, staging, fallbackNode, pod }: VolumeSwap,
  refusal: string | undefined,
): Promise<void> {
  if (!staging || (await readClaim(context, source))) return;
  const claim = structuredClone(staging) as StagingClaim;
  if (refusal && fallbackNode)
    claim.metadata.annotations = {
      ...claim.metadata.annotations,
      [SNAPSHOT_KEYS.selectedNode]: fallbackNode,
    };
  else if (
    refusal &&
    context
      .inputs()
      ?.storageClasses.some(
        it =>
          it.name === claim.spec.storageClassName &&
          it.bindingMode !== 'Immediate',
      )
  )
    throw new Error(
      `No node fits ${pod}, and the pod that would wait for one was refused: ${refusal}`,
    );
  await context.gateway.createObject(
    appObjectRef(context, 'persistentvolumeclaims', source),
    claim,
    { signal: context.signal },
  );
}

/**
 * Throws until the volume is bound, and its staging pod has mounted it. Some
 * drivers bind first, and copy the data afterwards.
 */
async function requireStaged(
  context: ActionContext,
  { source, staging }: VolumeSwap,
  podName: string,
): Promise<{ volume: string; isMounted: boolean; why?: string }> {
  const { spec, status, metadata } = (await readClaim(context, source)) ?? {};
  const pod = staging && (await readStagingPod(context, podName));
  const unscheduled = pod?.conditions.find(
    it => it.type === 'PodScheduled' && it.status === 'False',
  );
  const event = context
    .inputs()
    ?.events.findLast(
      it =>
        it.type === 'Warning' &&
        it.involved.name === source &&
        [metadata?.uid, pod?.uid].includes(it.involved.uid),
    );
  const cause = event?.message ?? unscheduled?.message;
  const quoted = cause ? ` Its last warning is "${cause}".` : '';
  const volume = status?.phase === 'Bound' && spec?.volumeName;
  if (!volume) throw new Error(`PVC ${source} has no volume yet.${quoted}`);
  const isCrowdedOut =
    (staging as StagingClaim | undefined)?.metadata.annotations?.[
      SNAPSHOT_KEYS.selectedNode
    ] &&
    NO_ROOM.test(unscheduled?.message ?? '') &&
    context.clock.now() - Date.parse(unscheduled?.lastTransitionTime ?? '') >
      SCHEDULE_MS;
  if (!pod || pod.phase === 'Failed' || isCrowdedOut)
    return {
      volume,
      isMounted: false,
      why: pod?.message ?? unscheduled?.message,
    };
  // The kubelet turns to the containers only after it has mounted all volumes.
  const isMounted = pod.containers.some(
    ({ state, reason = '' }) =>
      state !== 'unknown' &&
      !['ContainerCreating', 'PodInitializing'].includes(reason),
  );
  if (isMounted) return { volume, isMounted };
  throw new Error(
    `Pod ${podName} has not mounted PVC ${source} yet. The driver may still be copying its data.${quoted}`,
  );
}

/** Provisions the volumes, and journals their names and reclaim policies before any of them is changed. */
export const stageVolumes: ActionHandler<'stage-volumes'> = async (
  { swaps },
  context,
) => {
  const open = swaps.filter(it => !incomingOf(context, it));
  const refusal = await createPods(context, open);
  for (const swap of open) await createClaim(context, swap, refusal);
  for (const swap of open) {
    const { claim } = swap;
    const index = swaps.indexOf(swap);
    const first = swaps.find(it => it.pod === swap.pod)!;
    const {
      volume,
      isMounted,
      why = refusal,
    } = await keepTrying(context, () =>
      requireStaged(context, swap, first.source),
    );
    if (first.stagingPod && !isMounted)
      await context.note(
        `The new volume of PVC ${claim} was not mounted beforehand, so its replica may be down until the driver has copied it. ${why ?? ''}`.trim(),
      );
    const { persistentVolumeReclaimPolicy: policy = 'Retain' } = (
      await readVolume(context, volume)
    ).spec;
    await context.note(
      `The data for PVC ${claim} is on PersistentVolume ${volume}, whose reclaim policy is ${policy}. To continue manually, set volume${index}=${volume} policy${index}=${policy}`,
      { incoming: { claim, volume, policy } },
    );
  }
  await keepTrying(context, async () => {
    const left = [];
    for (const swap of swaps)
      if (swap.stagingPod && !(await removeStagingPod(context, swap)))
        left.push(swap.source);
    if (left.length > 0)
      throw new Error(`Waiting for pod ${left.join(', ')} to stop.`);
  });
  return 'Each volume is ready.';
};
