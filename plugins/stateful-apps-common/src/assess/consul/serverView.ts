import { CONSUL_ENDPOINTS } from '../../members/consul/CONSUL_ENDPOINTS';
import {
  ConsulCommandAccess,
  ConsulProbe,
  StatefulSetFacts,
} from '../../model';
import { AssessContext, IdentitySlot } from '../context';
import { serverContainer, timeSince } from '../contextQueries';
import { notProbedReason } from '../probeAccess';
import { THRESHOLDS } from '../thresholds';

/** What one server of the set said about itself and the others, recently enough to count. @internal */
export interface ServerView {
  slot: IdentitySlot;
  probe: ConsulProbe;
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

/** The probe of an identity's pod, whatever its age. @internal */
function probeOf(
  context: AssessContext,
  slot: IdentitySlot,
): ConsulProbe | undefined {
  const probe = slot.pod && context.inputs.probes.get(slot.pod.uid);
  return probe?.kind === 'consul' ? probe : undefined;
}

/** One of the two; `silent` is what was asked of a server that answered nothing. */
type Asked =
  | { view: ServerView; why?: undefined; silent?: undefined }
  | { view?: undefined; why: string; silent?: ServerView };

/**
 * The view of an identity's server, or why there is none. A probe that is too
 * old, or of a container that has been restarted since, does not count.
 *
 * @internal
 */
export function toServerView(
  context: AssessContext,
  slot: IdentitySlot,
): Asked {
  const probe = probeOf(context, slot);
  if (!probe) return { why: notProbedReason(context, slot) };
  const age = timeSince(context, probe.at);
  if (age === undefined || age > THRESHOLDS.probeAge) {
    return { why: `It was last queried at ${probe.at}.` };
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

/** Whether a server that answers does not tell us who it is: only `status/*` is told to those who prove nothing. @internal */
export function isHiddenByAcl({ probe }: ServerView): boolean {
  return (
    probe.nodeId === undefined &&
    probe.errors.some(({ endpoint }) => endpoint.endsWith(SELF))
  );
}

/** Whether a server has no leader: by its word on it, by its vote for itself, or as it has heard none since its start. @internal */
export function isLeaderless({ probe: { leader, raft } }: ServerView): boolean {
  if (leader === '' || raft?.state === 'Candidate') return true;
  return (
    leader === undefined &&
    raft?.state === 'Follower' &&
    raft.lastContactMs === undefined
  );
}

/** Milliseconds for which a follower has not heard its leader, where that is too long. @internal */
export function leaderSilence({ probe }: ServerView): number | undefined {
  const contact = probe.raft?.lastContactMs ?? 0;
  return probe.raft?.state === 'Follower' && contact > THRESHOLDS.leaderContact
    ? contact
    : undefined;
}

/**
 * What a command of Consul in a server's container lacks to be answered; empty
 * where nothing is known to be missing.
 *
 * @param given - what the command has.
 * @internal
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
