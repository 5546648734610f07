import {
  GuardResult,
  listNames,
  podsOfSwap,
  shellCommand,
  VolumeSwap,
} from '../../../common';
import { AssessContext, IdentitySlot } from '../../../status/context';
import { isReady } from '../../../status/identityState';
import { OperationCase } from '../../facts/OperationCase';
import { hostOffGuard } from '../pods/releasePod';
import { mountedGuard, storageGuard } from '../shared/claimGuards';
import { whyLimitComesLate } from './graceLimit';

/** The snapshot controller holds a PVC while any of its snapshots is not ready, even one that has failed. */
function unreadySnapshotGuard(
  subject: OperationCase,
  { claim }: VolumeSwap,
): GuardResult | undefined {
  const { claims, inputs, set } = subject.context;
  const found = inputs.snapshots?.items.find(
    it => it.claim === claim && !it.isReady,
  );
  if (
    !found ||
    !claims
      .get(claim)
      ?.finalizers?.some(it => it.startsWith('snapshot.storage.kubernetes.io/'))
  )
    return undefined;
  const { name, error } = found;
  return {
    ...storageGuard(
      subject,
      'fail',
      `VolumeSnapshot ${name} is not ready${error ? ` ("${error}")` : ''}, and keeps PVC ${claim} from being replaced. Wait for it, or delete it${found.set ? '' : ' with kubectl delete volumesnapshot'} if you do not need it.`,
      shellCommand`kubectl -n ${set.namespace} describe volumesnapshot ${name}`,
    ),
    ...(found.set && { next: [{ repair: 'delete-snapshot', snapshot: name }] }),
  };
}

function claimBlocker(
  { claims, persistentVolumes }: AssessContext,
  swap: VolumeSwap,
): string | undefined {
  const claim = claims.get(swap.claim);
  if (!swap.claimUid)
    return claim?.volumeName || claim?.deletionTimestamp
      ? `PVC ${swap.claim} was bound or deleted meanwhile. Plan the restore again.`
      : undefined;
  if (claim?.uid !== swap.claimUid || claim.deletionTimestamp)
    return `PVC ${swap.claim} was deleted.`;
  const held = [claim, !swap.staging && claims.get(swap.source)].find(
    it => it && it.finalizers,
  );
  if (held) {
    return `The finalizer ${listNames(held.finalizers ?? [])} would keep PVC ${held.name} from being replaced. Wait until a running snapshot is ready, or have the finalizer's owner remove it.`;
  }
  const volume = persistentVolumes.get(claim.volumeName ?? '');
  if (!swap.volume)
    return volume && (volume.claim?.uid ?? claim.uid) === claim.uid
      ? `PVC ${swap.claim} is getting PersistentVolume ${volume.name}. Plan the restore once it is bound.`
      : undefined;
  return !volume || volume.deletionTimestamp
    ? `PersistentVolume ${swap.volume} is being deleted, so it could not be kept. Copy its data out, and give the replica a new PVC first.`
    : undefined;
}

function podBlocker(
  { nodes }: AssessContext,
  { name, pod, foreignPod, role }: IdentitySlot,
  lostUids: readonly string[],
): string | undefined {
  if (foreignPod)
    return `Pod ${name} does not belong to the StatefulSet. Delete it first.`;
  if (pod?.finalizers)
    return `The finalizer ${listNames(pod.finalizers)} would keep pod ${name}, and with it the PVC. Have its owner remove it.`;
  if (!pod?.nodeName) return undefined;
  const isLost = nodes.get(pod.nodeName)?.ready !== 'True';
  if (isLost !== lostUids.includes(pod.uid))
    return `Node ${pod.nodeName} of pod ${name} is ${isLost ? 'no longer ready' : 'ready again'}. Plan the restore again.`;
  return role === 'condemned' && !isLost
    ? `The StatefulSet was scaled down. Wait until pod ${name} is gone.`
    : undefined;
}

/** With `OrderedReady`, no pod is recreated above an unready one. */
function orderBlocker(
  { set, slots }: AssessContext,
  stopped: readonly IdentitySlot[],
): string | undefined {
  const last = stopped.at(-1);
  if (!last) return undefined;
  const lower = slots.find(
    it =>
      it.ordinal < last.ordinal &&
      !stopped.includes(it) &&
      (!it.pod || !isReady(it.pod)),
  );
  return lower && set.podManagementPolicy === 'OrderedReady'
    ? `${last.name} would not be recreated while ${lower.name} is not ready (OrderedReady). Fix ${lower.name} first, or restore all replicas.`
    : undefined;
}

/**
 * What would keep an old PVC from going, or a pod from returning. It is checked
 * for the plan, and again just before the point of no return.
 *
 * @param snapshot - The set to suggest for all replicas.
 */
export function findSwapBlocker(
  subject: OperationCase<'claimUsers'>,
  swaps: readonly VolumeSwap[],
  snapshot?: string,
): GuardResult | undefined {
  const { context } = subject;
  const pods = new Set(swaps.flatMap(podsOfSwap));
  const slots = context.slots.filter(it => pods.has(it.name));
  const lostUids = swaps.flatMap(it => it.lostPodUids ?? []);
  const unready = swaps
    .map(it => unreadySnapshotGuard(subject, it))
    .find(Boolean);
  if (unready) return unready;
  const why = [
    ...swaps.map(swap => claimBlocker(context, swap)),
    ...slots.map(slot => podBlocker(context, slot, lostUids)),
    whyLimitComesLate(context, swaps),
  ].find(Boolean);
  if (why) return storageGuard(subject, 'fail', why);
  const order = orderBlocker(context, slots);
  if (order)
    return {
      ...storageGuard(subject, 'fail', order),
      ...(snapshot && { next: [{ repair: 'restore-volumes', snapshot }] }),
    };
  const lost = slots.flatMap(({ pod }) =>
    pod && lostUids.includes(pod.uid) ? pod : [],
  );
  const hostsOff = lost.length > 0 && hostOffGuard(subject, lost);
  if (hostsOff && hostsOff.outcome !== 'pass') return hostsOff;
  const mounted = swaps
    .map(
      it =>
        mountedGuard(subject, [it.claim], podsOfSwap(it)) ??
        (it.source ? mountedGuard(subject, [it.source]) : undefined),
    )
    .find(Boolean);
  return mounted?.outcome === 'fail'
    ? {
        ...mounted,
        sentence: `${mounted.sentence} Delete that pod first, even if it has completed.`,
      }
    : mounted;
}
