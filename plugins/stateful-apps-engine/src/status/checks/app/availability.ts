import { AppVerdict, connectCommand, ResourceName } from '../../../common';
import { isLive, unknownReason } from '../../contextQueries';
import { evidence } from '../../evidence';
import { nextStep } from '../../nextStep';
import { AppCase, AppCheck } from '../AppCheck';
import { checkVolumeLost, checkVolumeUnconfirmed } from './volumeLost';

/**
 * The resources that can make a replica unhealthy although its pod is healthy:
 * its PVCs and its node.
 */
function requiredResources({ context, identities }: AppCase): ResourceName[] {
  const hasClaims = identities.some(({ view }) =>
    view.volumes.some(volume => volume.claim),
  );
  const hasPods = context.slots.some(slot => slot.pod);
  return [
    ...(hasClaims ? (['persistentvolumeclaims'] as const) : []),
    ...(hasPods ? (['nodes'] as const) : []),
  ];
}

/** A container that looks like Consul may be a server without a quorum. */
function checkCandidate({ context }: AppCase): AppVerdict | undefined {
  const { set, inputs, slots } = context;
  const container = set.app.candidate?.endpoint?.container;
  if (!container || inputs.probingOff || inputs.probes.size > 0)
    return undefined;
  const running = slots.find(({ pod }) => pod?.owner && pod.podIP);
  if (!running) return undefined;
  return {
    state: 'unknown',
    reason: 'StillLoading',
    sentence: `Unknown: container ${container} looks like Consul and has not been queried yet.`,
    evidence: [
      evidence(`Pod/${running.name}`, 'GET /v1/agent/self', 'pending'),
    ],
  };
}

/**
 * A resource that is still loading may hide a failure. An unreadable resource
 * does not block the verdict, because waiting would not help; the view lists it
 * in `notLive`.
 */
export const checkLoaded: AppCheck = {
  modes: ['StillLoading'],
  check(item) {
    const { freshness } = item.context;
    const loading = requiredResources(item).filter(
      resource => (freshness.get(resource)?.state ?? 'loading') === 'loading',
    );
    if (loading.length === 0) return checkCandidate(item);
    return {
      state: 'unknown',
      reason: 'StillLoading',
      sentence: `Unknown: still loading ${loading.join(' and ')}.`,
      evidence: loading.map(resource =>
        evidence(resource, 'watch', 'loading', freshness.get(resource)?.since),
      ),
    };
  },
};

/**
 * Every verdict requires these. Any other resource degrades only the fields
 * derived from it.
 */
const NEEDED: ResourceName[] = ['statefulsets', 'pods'];

/** Nothing is known without a live watch on the StatefulSet and its pods. */
export const checkReadable: AppCheck = {
  modes: ['Unreadable'],
  check({ context }) {
    const resource = NEEDED.find(each => !isLive(context, each));
    if (!resource) return undefined;
    const freshness = context.freshness.get(resource);
    const isDenied = freshness?.state === 'forbidden';
    return {
      state: 'unknown',
      reason: 'Unreadable',
      sentence: `Unknown: ${unknownReason(context, resource)}.`,
      next: nextStep(
        isDenied
          ? `Check that namespace ${context.set.namespace} still exists. To bind the read role there, run "${connectCommand(context.inputs.ref)}".`
          : 'The watch reconnects automatically.',
        freshness?.since,
      ),
      evidence: [
        evidence(
          resource,
          'watch',
          freshness?.state ?? 'loading',
          freshness?.since,
        ),
      ],
    };
  },
};

/** Deletion outranks every other status. */
export const checkDeleting: AppCheck = {
  modes: ['Deleting'],
  check({ context }) {
    const { name, deletionTimestamp, terminationGracePeriodSeconds } =
      context.set;
    if (!deletionTimestamp) return undefined;
    return {
      state: 'healing',
      reason: 'Deleting',
      sentence: 'The StatefulSet is being deleted.',
      next: nextStep(
        'Its pods terminate, then the StatefulSet is removed.',
        deletionTimestamp,
        terminationGracePeriodSeconds * 1000,
      ),
      evidence: [
        evidence(
          `StatefulSet/${name}`,
          'metadata.deletionTimestamp',
          deletionTimestamp,
        ),
      ],
    };
  },
};

/** `spec.replicas` is 0 and no pods remain. */
export const checkScaledToZero: AppCheck = {
  modes: ['ScaledToZero'],
  check(item) {
    const { context, identities } = item;
    if (context.set.replicas > 0 || identities.length > 0) return undefined;
    const lost =
      checkVolumeLost.check(item) ?? checkVolumeUnconfirmed.check(item);
    if (lost) return lost;
    const kept = context.inputs.claims.filter(
      it => it.phase === 'Bound' && !it.deletionTimestamp,
    ).length;
    const claims =
      kept === 1 ? '1 PVC keeps its data' : `${kept} PVCs keep their data`;
    return {
      state: 'healthy',
      reason: 'ScaledToZero',
      sentence:
        kept > 0 ? `Stopped. ${claims}.` : 'Scaled to 0: no pods are expected.',
      evidence: [
        evidence(`StatefulSet/${context.set.name}`, 'spec.replicas', 0),
      ],
    };
  },
};

/** What is remembered of the members says nothing about the present. */
export const checkQueried: AppCheck = {
  modes: ['StillLoading'],
  check: ({ context: { inputs, set } }) =>
    inputs.isProbePending
      ? {
          state: 'unknown',
          reason: 'StillLoading',
          sentence:
            'Unknown: the members are being queried for the first time.',
          evidence: [evidence(`StatefulSet/${set.name}`, 'probes', 'pending')],
        }
      : undefined,
};
