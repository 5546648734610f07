import {
  ConsulCommandAccess,
  ConsulProbe,
  StatefulSetFacts,
} from '../../common';
import { CONSUL_ENDPOINTS } from '../../probe/consul/CONSUL_ENDPOINTS';
import { AssessContext, IdentitySlot } from '../context';
import { serverContainer, timeSince } from '../contextQueries';
import { THRESHOLDS } from '../thresholds';
import { notProbedReason } from './probeAccess';
import { explainRejection, rejectsToken } from './tokenRejection';

/** A server's recent probe result about itself and the other servers. */
export interface ServerView {
  slot: IdentitySlot;
  probe: ConsulProbe;
}

/** When the server was last queried, by a full or a short probe. */
export function lastQueriedAt({ at, confirmed }: ConsulProbe): string {
  return confirmed && confirmed.at > at ? confirmed.at : at;
}

function answeredAnything(probe: ConsulProbe): boolean {
  return (
    probe.leader !== undefined ||
    probe.peers !== undefined ||
    probe.members !== undefined ||
    probe.nodeId !== undefined ||
    probe.raftServers !== undefined
  );
}

/** The probe result of a replica's pod, whatever its age. */
function probeOf(
  context: AssessContext,
  slot: IdentitySlot,
): ConsulProbe | undefined {
  const probe = slot.pod && context.inputs.probes.get(slot.pod.uid);
  return probe?.kind === 'consul'
    ? explainRejection(context, probe)
    : undefined;
}

/**
 * A view, or the reason for none. `silent` is the probe result of a server that
 * did not respond at all.
 */
type ViewOrReason =
  | { view: ServerView; why?: undefined; silent?: undefined }
  | { view?: undefined; why: string; silent?: ServerView };

/**
 * The view of a replica's server, or why there is none. A probe result does not
 * count if it is too old or the container has restarted since.
 */
export function toServerView(
  context: AssessContext,
  slot: IdentitySlot,
): ViewOrReason {
  const probe = probeOf(context, slot);
  if (!probe) return { why: notProbedReason(context, slot) };
  const age = timeSince(context, lastQueriedAt(probe));
  if (age === undefined || age > THRESHOLDS.probeAge) {
    return { why: `It was last queried at ${lastQueriedAt(probe)}.` };
  }
  const container = serverContainer(context, slot);
  if (container && container.state !== 'running') {
    return { why: 'The container is not running.' };
  }
  const startedAt = container?.startedAt;
  if (startedAt && Date.parse(probe.at) < Date.parse(startedAt)) {
    return { why: 'The container restarted and has not been queried since.' };
  }
  if (!answeredAnything(probe)) {
    return {
      why: probe.errors[0]?.message ?? 'No response.',
      silent: { slot, probe },
    };
  }
  return { view: { slot, probe } };
}

const SELF = CONSUL_ENDPOINTS['consul-agent-self'];

/**
 * Whether a responding server hides its identity. Without a token, Consul may
 * reveal only `status/*`.
 */
export function isHiddenByAcl({ probe }: ServerView): boolean {
  return (
    probe.nodeId === undefined &&
    probe.errors.some(({ endpoint }) => endpoint.endsWith(SELF))
  );
}

/** Whether a server lists no Raft peers, and nothing else in the same probe shows a log. */
export function reportsNoData({ probe }: ServerView): boolean {
  return (
    probe.peers?.length === 0 &&
    !probe.raftServers?.length &&
    !probe.raft?.lastLogIndex
  );
}

/** Whether a server is shown as empty. If its log is hidden, Consul itself must have rejected the token. */
export function isEmpty(view: ServerView): boolean {
  return (
    reportsNoData(view) &&
    (view.probe.raft !== undefined ||
      !isHiddenByAcl(view) ||
      rejectsToken(view.probe))
  );
}

/** Whether a server has Raft peers, and so a log, but a rejected token hides the log and its node ID. */
export function hasHiddenLog({ probe }: ServerView): boolean {
  return !probe.nodeId && Boolean(probe.peers?.length) && rejectsToken(probe);
}

/**
 * Whether a server has no leader: it reports none, is a candidate, or has had
 * no leader contact since it started.
 */
export function isLeaderless({ probe: { leader, raft } }: ServerView): boolean {
  if (leader === '' || raft?.state === 'Candidate') return true;
  return (
    leader === undefined &&
    raft?.state === 'Follower' &&
    raft.lastContactMs === undefined
  );
}

/** Milliseconds since a follower's last leader contact, if that is too long. */
export function leaderSilence({ probe }: ServerView): number | undefined {
  const contact = probe.raft?.lastContactMs ?? 0;
  return probe.raft?.state === 'Follower' && contact > THRESHOLDS.leaderContact
    ? contact
    : undefined;
}

/**
 * What a `consul` command in the server's container is known to lack for its
 * request to succeed.
 *
 * @param given - what the command has.
 */
export function missingAccess(
  { app }: StatefulSetFacts,
  given: ConsulCommandAccess | undefined,
): Array<keyof ConsulCommandAccess> {
  const needed = {
    token: app.consul?.acl === true,
    httpsAddress: app.endpoint?.scheme === 'https',
  };
  return (['token', 'httpsAddress'] as const).filter(
    what => needed[what] && given?.[what] === 'no',
  );
}

/** The last entry of a server's log; 0 if it has none. */
export function logEndOf({ probe: { raft } }: ServerView): {
  lastTerm: number;
  lastIndex: number;
} {
  return {
    lastTerm: raft?.lastLogTerm ?? 0,
    lastIndex: raft?.lastLogIndex ?? 0,
  };
}

/** Behind ACLs a server reports only its peers, and an empty server has none. */
export function hasRaftLog({ raft, peers }: ConsulProbe): boolean {
  return (raft?.lastLogIndex ?? peers?.length ?? 0) > 0;
}
