import { ConsulProbe, hasTrait, MemberProbe, memoize } from '../../common';
import { AssessContext, IdentitySlot } from '../context';
import { serverContainer, timeSince } from '../contextQueries';
import { EXPECTED_DURATIONS } from '../thresholds';
import { idOfNewServers } from './clusterId';
import { dataClaimOf, hasStartedOver, recordsOf } from './recordedServers';

/**
 * What it means that Consul does not know a token. Tokens are Raft data, so an
 * outage can remove them.
 *
 * - `no-leader`: without a leader, a server knows only the tokens in its last snapshot.
 * - `data-lost`: the cluster has probably lost its data, including the token.
 * - `wrong-token`: the token is wrong or was revoked.
 */
type TokenRejection = 'no-leader' | 'data-lost' | 'wrong-token';

/** Whether Consul itself rejected the token. A timeout or an unreadable Secret hides as much, but proves nothing. */
export function rejectsToken({ errors }: MemberProbe): boolean {
  return errors.some(it => it.rejectedTokenSource);
}

function probesOf({ slots, inputs }: AssessContext): ConsulProbe[] {
  return slots.flatMap(({ pod }) => {
    const probe = pod && inputs.probes.get(pod.uid);
    return probe?.kind === 'consul' ? probe : [];
  });
}

/** Whether a cluster with a leader rejects the token, and its ID or its replicas show that all servers started empty. */
export const hasProbablyLostData = memoize(
  (context: AssessContext): boolean => {
    const { slots, inputs } = context;
    const led = probesOf(context).filter(it => it.leader);
    if (!inputs.raft || !led.some(rejectsToken) || led.some(it => it.raft))
      return false;
    if (idOfNewServers(inputs.raft, inputs)) return true;
    // `startedEmpty` cannot judge a wiped or pre-provisioned volume, and a rejection ends no reported loss.
    const isStillLost = (slot: IdentitySlot) =>
      hasTrait(inputs.previous?.verdict.reason, 'data-lost') &&
      !dataClaimOf(context, slot)?.hasDataSource;
    const own = slots.flatMap(slot => recordsOf(context, slot));
    return (
      inputs.raft.servers.every(({ nodeId }) =>
        own.some(it => it.nodeId === nodeId),
      ) &&
      slots.every(slot => hasStartedOver(context, slot) || isStillLost(slot))
    );
  },
);

/** A new cluster elects its leader before it creates its tokens, and a new server receives them later still. */
function awaitsTokens(
  context: AssessContext,
  { podUid }: ConsulProbe,
): boolean {
  const slot = context.slots.find(it => it.pod?.uid === podUid);
  const age =
    slot && timeSince(context, serverContainer(context, slot)?.startedAt);
  return (
    (age ?? Infinity) < EXPECTED_DURATIONS.forming &&
    (!context.inputs.raft || probesOf(context).some(it => it.leader && it.raft))
  );
}

/** @returns `undefined` unless the server rejected the token. */
export function readRejection(
  context: AssessContext,
  probe: MemberProbe,
): TokenRejection | undefined {
  if (probe.kind !== 'consul' || !rejectsToken(probe)) return undefined;
  // If the request for the leader failed, the other servers' responses stand in.
  const leaders = (
    probe.leader === undefined ? probesOf(context) : [probe]
  ).flatMap(it => it.leader ?? []);
  // A joining server hears of the leader before it has the log.
  if (probe.peers?.length === 0 || (leaders.length && !leaders.some(Boolean)))
    return 'no-leader';
  if (awaitsTokens(context, probe)) return 'no-leader';
  return hasProbablyLostData(context) ? 'data-lost' : 'wrong-token';
}

const MESSAGES: Record<TokenRejection, (source: string) => string> = {
  'no-leader': () => 'The server cannot check tokens until it has a leader.',
  'data-lost': source =>
    `Consul does not recognize the token in ${source}. The cluster has probably lost its data, which includes its tokens.`,
  'wrong-token': source =>
    `Consul does not recognize the token in ${source}. It is wrong or was revoked.`,
};

/** The probe, with errors that say what its rejection means. */
export function explainRejection(
  context: AssessContext,
  probe: ConsulProbe,
): ConsulProbe {
  const meaning = readRejection(context, probe);
  if (!meaning) return probe;
  const errors = probe.errors.map(error =>
    error.rejectedTokenSource
      ? { ...error, message: MESSAGES[meaning](error.rejectedTokenSource) }
      : error,
  );
  return { ...probe, errors };
}
