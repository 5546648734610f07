import {
  dataSurvival,
  dataVolumesOf,
  hasUnlocatedData,
  IdentityView,
  secondsToVoteAfter,
  StatefulSetFacts,
} from '../common';
import { leaveFailureReasons } from '../status/consul/leave';
import { AssessContext } from '../status/context';
import { joinNames } from './wording';

/** A boolean that may be unknown. */
export type Tristate = 'yes' | 'no' | 'unknown';

/**
 * Whether each new web pod gets its pages from the image or an init container.
 */
function areRecreated(
  { app, initVolumes, workload }: StatefulSetFacts,
  view: IdentityView,
) {
  const holding = view.volumes.find(volume => volume.holdsData);
  return (
    app.kind === 'web' &&
    app.data !== undefined &&
    workload?.dataVolumes === undefined &&
    holding !== undefined &&
    (holding.source === 'container' ||
      initVolumes?.includes(holding.name) === true)
  );
}

/**
 * The statement that new web pods get their pages again, without the edits.
 *
 * @returns `undefined` if the pages of these replicas outlive their pods.
 */
export function describeLostEdits(
  { set, slots }: AssessContext,
  views: readonly IdentityView[],
): string | undefined {
  const reset = views.filter(
    view =>
      view.pod &&
      areRecreated(set, view) &&
      ['dies-with-pod', 'dies-with-container'].includes(dataSurvival([view])),
  );
  if (reset.length === 0) return undefined;
  const [{ ordinal, volumes }] = reset;
  const isCloned = slots
    .find(slot => slot.ordinal === ordinal)
    ?.pod?.containers.some(
      ({ init, name, image }) => init && /\bgit\b/.test(`${name} ${image}`),
    );
  const isInImage = volumes.some(
    ({ holdsData, source }) => holdsData && source === 'container',
  );
  const origin =
    (isInImage && 'a new pod has the pages of its image') ||
    (isCloned && 'a new pod clones the pages from Git again') ||
    "a new pod's init container writes the pages again";
  const names = joinNames(reset.map(({ name }) => name));
  return `Edits to the pages of ${names} are lost: ${origin}.`;
}

/**
 * Whether a replica's next pod has the current pod's data.
 *
 * @param loses - only the pod, its place on its node, that node, or every node.
 */
export function keepsData(
  set: StatefulSetFacts,
  view: IdentityView,
  loses: 'pod' | 'place' | 'node' | 'all-nodes',
): Tristate {
  // Edits on a PVC are meant to last, although an empty volume gets its first pages again.
  const hasClaim = view.volumes.some(it => it.holdsData && it.claim);
  if (areRecreated(set, view) && (loses === 'pod' || !hasClaim)) return 'yes';
  // Forecasts and plans name a volume that only may hold data, and claim no loss.
  const volumes = dataVolumesOf(view).filter(({ content }) => !content);
  switch (dataSurvival([{ volumes }])) {
    case 'survives-pod':
    case 'not-data':
      return 'yes';
    case 'dies-with-node':
      if (loses === 'pod') return 'yes';
      if (loses === 'all-nodes' || !hasUnlocatedData({ volumes })) return 'no';
      return loses === 'place' ? 'yes' : 'unknown';
    case 'dies-with-pod':
    case 'dies-with-container':
      return 'no';
    default: {
      // A PVC survives the pod even if its details cannot be read.
      const hasClaims = volumes.every(
        ({ source, claim }) =>
          source === 'persistentVolumeClaim' && claim?.phase !== 'Lost',
      );
      return hasClaims && loses === 'pod' ? 'yes' : 'unknown';
    }
  }
}

/** Why `keepsData` is unknown. */
export function describeDataDoubt(view: IdentityView): string {
  return hasUnlocatedData(view)
    ? `The volume of ${view.name} has one replica, and it is unknown which node has it.`
    : `Unknown whether ${view.name} keeps its data when its pod is replaced.`;
}

/** Seconds within which a leaving server is removed from Raft. */
const OUT_OF_RAFT = 5;

/** Whether a Consul server leaves the cluster when its pod is deleted. */
export function leavesGracefully(set: StatefulSetFacts): Tristate {
  const { app, terminationGracePeriodSeconds } = set;
  const { consul, endpoint } = app;
  if (!consul) return 'unknown';
  const { preStop, acl, unread } = consul;
  if (terminationGracePeriodSeconds <= OUT_OF_RAFT) return 'no';
  if (consul.leavesOnTerminate) return 'yes';
  // Configuration that is not read may set leave_on_terminate.
  const otherwise = unread.length > 0 ? 'unknown' : 'no';
  if (!preStop || leaveFailureReasons(set).length > 0) return otherwise;
  const needsToken = acl !== false && preStop.token !== 'yes';
  const needsAddress =
    endpoint?.scheme === 'https' && preStop.httpsAddress !== 'yes';
  return needsToken || needsAddress ? 'unknown' : 'yes';
}

/** {@link secondsToVoteAfter} for the servers of a StatefulSet. */
export function secondsToVote(set: StatefulSetFacts): number {
  return secondsToVoteAfter(leavesGracefully(set) === 'yes');
}

/** Whether a new pod is ready only once it has recovered. Nothing else makes a PodDisruptionBudget hold. */
export function isReadyWhenRecovered(set: StatefulSetFacts): boolean {
  const { consul, provider } = set.app;
  if (!consul)
    return (
      !provider?.isReadyByPort &&
      Boolean(provider?.hasReadinessProbe ?? set.workload?.hasReadinessCheck)
    );
  return (
    consul.waitsForVote !== undefined ||
    (consul.readyDelaySeconds ?? 0) >= secondsToVote(set)
  );
}
