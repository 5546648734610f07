import { wholeSeconds } from '../../../lib/format';
import { EventFacts, Evidence, PodFacts } from '../../../model';
import { IdentityCase } from '../../checks/identity/IdentityCheck';
import { AssessContext } from '../../context';
import { serverContainer, timeSince } from '../../contextQueries';
import { THRESHOLDS } from '../../thresholds';
import { gossipFacts } from '../evidence';

/**
 * When the deletion of a pod was asked for; its timestamp is when the pod has to
 * be gone.
 *
 * @returns ISO 8601.
 * @internal
 */
export function probedAt(deletionTimestamp: string, graceSeconds = 0): string {
  const instant = Date.parse(deletionTimestamp) - graceSeconds * 1000;
  return new Date(instant).toISOString();
}

/** What is said only of a server that had answered, so that what befalls it has nothing to do with its start. */
const ANSWERED: ReadonlySet<string> = new Set([
  'Healthy',
  'MemberFailed',
  'MemberUnknown',
  'PageUnknown',
]);

/** Whether its server was there when it was last looked at. @internal */
export function hasAnswered({ context, slot, view }: IdentityCase): boolean {
  // What was said last was said of the pod that this one has just replaced.
  if (view.replaced?.at === context.inputs.now) return false;
  const last = context.inputs.previous?.identities.find(
    ({ ordinal }) => ordinal === slot.ordinal,
  );
  return last !== undefined && ANSWERED.has(last.reason);
}

/** Whether its server has run for so short a time that silence means nothing yet. @internal */
export function isStarting(item: IdentityCase): boolean {
  const { context, slot } = item;
  if (context.inputs.probingOff || hasAnswered(item)) return false;
  const age = timeSince(context, serverContainer(context, slot)?.startedAt);
  return age !== undefined && age < THRESHOLDS.firstAnswer;
}

/**
 * Whether the others hold on to the identity's last server though it was given
 * the time to leave, or did so when its new pod was first seen: they go on to
 * hold its name when the leader has removed it, and it is called left.
 *
 * @internal
 */
export function isMissed({
  context,
  slot,
  consul,
  view,
}: IdentityCase): boolean {
  const { previous, history } = context.inputs;
  const { replaced } = view;
  const last = history.find(({ to }) => to.podUid === slot.pod?.uid)?.from;
  // One that was deleted by force was not given the time to leave.
  if (!previous || !replaced || !last?.wasTerminating) return false;
  const { reason: before, since = '' } = previous.verdict;
  if (before === 'LeaveCutShort' && wholeSeconds(replaced.at) >= since) {
    return true;
  }
  const server = consul?.others.find(
    ({ nodeId }) => nodeId !== undefined && nodeId === last.nodeId,
  );
  if (!server) return false;
  // With a claim its id comes back: whoever is alive under it may be the new one.
  return last.hasClaims || Object.keys(last.claimUids).length > 0
    ? server.gossip === 'failed'
    : server.gossip !== 'left';
}

/**
 * What the servers say of the one that the present pod of an identity runs.
 *
 * @param counts - which of their words are meant.
 * @internal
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

/** A large image takes its time: each pull is a step of its own. */
const PULLS = new Set(['Pulling', 'Pulled']);

/** How long a pod that does not run yet has got no further, in milliseconds, and its events since, newest last. @internal */
export function stalledReason(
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
      PULLS.has(reason) ? lastTimestamp : undefined,
    ),
  ].reduce<string>((latest, at = '') => (at > latest ? at : latest), '');
  return {
    forMs: timeSince(context, since) ?? 0,
    events: events.filter(({ lastTimestamp = '' }) => lastTimestamp >= since),
  };
}

/** An event of the pod before that is older than this tells of an earlier end. */
const RECENT_MS = 120_000;

/**
 * The kubelet's word that the hook of the identity's last pod, by which a
 * Consul server leaves the others, did not get to its end. Where the others
 * know that it has left, it was late enough.
 *
 * @internal
 */
export function failedLeave(item: IdentityCase): EventFacts | undefined {
  const { context, slot, view } = item;
  const { replaced } = view;
  if (!replaced || !isMissed(item)) return undefined;
  const since = Date.parse(replaced.at) - RECENT_MS;
  return context.inputs.events.find(
    ({ reason, involved, lastTimestamp }) =>
      reason === 'FailedPreStopHook' &&
      involved.name === slot.name &&
      involved.uid !== slot.pod?.uid &&
      Date.parse(lastTimestamp ?? '') > since,
  );
}
