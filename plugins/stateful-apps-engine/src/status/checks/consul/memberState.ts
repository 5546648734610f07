import { EventFacts, Evidence, PodFacts, wholeSeconds } from '../../../common';
import { gossipFacts } from '../../consul/evidence';
import { AssessContext } from '../../context';
import { serverContainer, timeSince } from '../../contextQueries';
import { THRESHOLDS } from '../../thresholds';
import { IdentityCase } from '../IdentityCheck';
import { ReplicaReason } from '../ReplicaReason';

/**
 * When a pod's deletion was requested. `deletionTimestamp` is the end of the
 * grace period.
 *
 * @returns ISO 8601.
 */
export function deletionRequestedAt(
  deletionTimestamp: string,
  graceSeconds = 0,
): string {
  const instant = Date.parse(deletionTimestamp) - graceSeconds * 1000;
  return new Date(instant).toISOString();
}

/**
 * Reasons that imply the server has responded before, so a failure is not part
 * of its startup.
 */
const ANSWERED: ReadonlySet<string> = new Set<ReplicaReason>([
  'Healthy',
  'MemberFailed',
  'MemberUnknown',
  'PageUnknown',
  'PersistentVolumeTerminating',
  'VolumeFilling',
  'VolumeFull',
  'VolumeResizeFailed',
  'VolumeResizePending',
  'VolumeResizing',
]);

/** Whether the server was past its startup in the previous assessment. */
export function hasAnswered({ context, slot, view }: IdentityCase): boolean {
  // The previous assessment describes the pod that was just replaced.
  if (view.replaced?.at === context.inputs.now) return false;
  const last = context.inputs.previous?.identities.find(
    ({ ordinal }) => ordinal === slot.ordinal,
  );
  return last !== undefined && ANSWERED.has(last.reason);
}

/** Whether the server started so recently that no response is expected yet. */
export function isStarting(item: IdentityCase): boolean {
  const { context, slot } = item;
  if (context.inputs.probingOff || hasAnswered(item)) return false;
  const age = timeSince(context, serverContainer(context, slot)?.startedAt);
  return age !== undefined && age < THRESHOLDS.firstAnswer;
}

/**
 * Whether the replica's previous server had time to leave, but gossip does not
 * show that it left. Once detected, this stays true for the new pod: the other
 * servers keep reserving the name even after the leader marks it as left.
 */
export function failedToLeave({
  context,
  slot,
  consul,
  view,
}: IdentityCase): boolean {
  const { previous, history } = context.inputs;
  const { replaced } = view;
  const last = history.find(({ to }) => to.podUid === slot.pod?.uid)?.from;
  // A force-deleted pod had no time to leave.
  if (!previous || !replaced || !last?.wasTerminating) return false;
  const { reason: before, since = '' } = previous.verdict;
  if (before === 'LeaveCutShort' && wholeSeconds(replaced.at) >= since) {
    return true;
  }
  const server = consul?.others.find(
    ({ nodeId }) => nodeId !== undefined && nodeId === last.nodeId,
  );
  if (!server) return false;
  // With a PVC the node ID is reused, so an alive member may be the new server.
  return last.hasClaims || Object.keys(last.claimUids).length > 0
    ? server.gossip === 'failed'
    : server.gossip !== 'left';
}

/**
 * The gossip evidence about the server in a replica's current pod.
 *
 * @param counts - selects the observations to include.
 */
export function gossipOf(
  { slot, consul }: IdentityCase,
  counts: Parameters<typeof gossipFacts>[2],
): Evidence[] {
  const own = [...(consul?.serverStatuses.keys() ?? [])].find(
    entry => entry.slot === slot,
  );
  return consul && own ? gossipFacts(consul.views, own, counts) : [];
}

/** A large image or a disk's move takes time, so each counts as progress. */
const PROGRESS = new Set(['Pulling', 'Pulled', 'SuccessfulAttachVolume']);

/**
 * How long a pending pod has made no progress, in milliseconds, and its events
 * since then, newest last.
 */
export function stalledProgress(
  context: AssessContext,
  pod: PodFacts,
): { forMs: number; events: EventFacts[] } {
  const events = context.inputs.events.filter(
    ({ involved }) => involved.uid === pod.uid,
  );
  const since = [
    pod.startTime ?? pod.creationTimestamp,
    ...pod.containers.map(({ startedAt }) => startedAt),
    ...events.map(({ reason, lastTimestamp }) =>
      PROGRESS.has(reason) ? lastTimestamp : undefined,
    ),
  ].reduce<string>((latest, at = '') => (at > latest ? at : latest), '');
  return {
    forMs: timeSince(context, since) ?? 0,
    events: events.filter(({ lastTimestamp = '' }) => lastTimestamp >= since),
  };
}

/** An older event belongs to an earlier termination. */
const RECENT_MS = 120_000;

/**
 * The kubelet's event that the previous pod's preStop hook (`consul leave`)
 * failed. It is ignored if gossip shows that the server left anyway.
 */
export function failedLeave(item: IdentityCase): EventFacts | undefined {
  const { context, slot, view } = item;
  const { replaced } = view;
  if (!replaced || !failedToLeave(item)) return undefined;
  const since = Date.parse(replaced.at) - RECENT_MS;
  return context.inputs.events.find(
    ({ reason, involved, lastTimestamp }) =>
      reason === 'FailedPreStopHook' &&
      involved.name === slot.name &&
      involved.uid !== slot.pod?.uid &&
      Date.parse(lastTimestamp ?? '') > since,
  );
}
