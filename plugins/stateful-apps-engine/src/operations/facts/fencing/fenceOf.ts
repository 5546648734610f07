import { RECOVERY_GUIDE_URL, shellCommand } from '../../../common';
import { wasSeenIn } from '../../../status/consul/formerServers';
import { ServerView } from '../../../status/consul/serverView';
import { AssessContext, IdentitySlot } from '../../../status/context';
import { identityAt } from '../../../status/contextQueries';
import { evidence } from '../../../status/evidence';
import { matchesNodeName } from '../../../status/observed/addresses';
import { podTerminationsOf } from '../knownServers';
import { Fence, KnownServer, PodTermination } from '../RepairFacts';
import { isOnLostNode } from '../serverState';
import { fenceOfData } from './data';
import { findLostHost } from './lostHosts';
import { fenceOfNode } from './node';
import { fenceOfUnknownServer } from './unknownServer';

/**
 * Kubernetes keeps a pod whose node cannot confirm that it stopped. An operator
 * must confirm that the host is off, and then force-delete the pod.
 */
function fenceOnLostNode(
  context: AssessContext,
  { pod, name, ordinal }: IdentitySlot,
): Fence | undefined {
  if (!pod?.nodeName || !isOnLostNode(context, pod)) return undefined;
  const { nodeName, uid } = pod;
  const { saidBy, condition, host, ...found } = findLostHost(
    context,
    nodeName,
    uid,
  );
  const held = { name, ordinal };
  return saidBy
    ? {
        ...found,
        held,
        state: 'open',
        why: `still has a pod on ${nodeName}, which ${saidBy} confirmed is permanently off. Now force-delete pod ${name}, from the replica's menu or with the command`,
        command: shellCommand`kubectl -n ${context.set.namespace} delete pod ${name} --force --grace-period=0`,
      }
    : {
        ...found,
        held,
        state: 'open',
        why: `may still be running on ${nodeName}, which ${condition}`,
        unconfirmed: host,
      };
}

/**
 * Fences a server whose pod was not replaced. The pod may run a new container,
 * or still the same server.
 *
 * @param view - The server that responds in the pod now.
 */
function fenceInPod(
  context: AssessContext,
  slot: IdentitySlot,
  view: ServerView | undefined,
  { nodeId }: KnownServer,
): Fence {
  const { pod, name } = slot;
  const now = view?.probe.nodeId;
  if (now && now !== nodeId) {
    return {
      state: 'fenced',
      why: `was lost with its container; ${name} now runs another server`,
      evidence: [
        evidence(`Consul/${name}`, '/v1/agent/self NodeID', now, view.probe.at),
      ],
    };
  }
  return (
    fenceOnLostNode(context, slot) ?? {
      state: 'open',
      why: `may be running in ${name}, whose server does not report its node ID`,
      evidence: [evidence(`Pod/${name}`, 'status.phase', pod?.phase)],
    }
  );
}

/** The latest termination of a pod that ran the server. */
function endingOf(
  context: AssessContext,
  { nodeId, name }: KnownServer,
): PodTermination | undefined {
  const endings = podTerminationsOf(context);
  return (
    endings.find(({ from }) => from.nodeId === nodeId) ??
    endings.find(
      ({ from, ordinal }) =>
        !from.nodeId && matchesNodeName(name, `${context.set.name}-${ordinal}`),
    )
  );
}

/** The replica whose current pod was observed running the server. */
function holderOf(
  context: AssessContext,
  { nodeId }: KnownServer,
): IdentitySlot | undefined {
  return context.slots.find(slot => wasSeenIn(context, slot, nodeId));
}

/**
 * Fences a server whose pod is gone: its node must have stopped it, and its
 * data must be gone.
 */
function fenceAfter(
  context: AssessContext,
  views: readonly ServerView[],
  ending: PodTermination,
  nodeId: string | undefined,
): Fence {
  const slot = identityAt(context, ending.ordinal);
  const now = views.find(view => view.slot === slot);
  const ended = fenceOfNode(context, ending);
  const left = fenceOfData(context, slot, nodeId, ending, now);
  if (ended.state !== 'fenced') {
    // If data remains, time alone does not fence the server.
    return left ? { ...ended, fencedAt: undefined } : ended;
  }
  const { from, at } = ending;
  return (
    left ?? {
      ...ended,
      why: `${ended.why}, and its data is gone`,
      evidence: [
        ...ended.evidence,
        evidence(`Pod/${from.podUid}`, 'replaced', at, at),
      ],
    }
  );
}

/** Without a survivor's member list, nothing shows that the server is not alive in gossip. */
function withoutMemberList(views: readonly ServerView[]): Fence | undefined {
  const survivors = views.filter(({ probe }) => probe.raft?.lastLogIndex);
  if (survivors.some(({ probe }) => probe.members)) return undefined;
  for (const { slot, probe } of survivors) {
    const error = probe.errors.find(it => it.endpoint.endsWith('/members'));
    if (!error) continue;
    return {
      state: 'waiting',
      why: `may be alive: the member list of ${slot.name} could not be read`,
      evidence: [
        evidence(
          `Consul/${slot.name}`,
          error.endpoint,
          error.message,
          probe.at,
        ),
      ],
    };
  }
  return undefined;
}

/**
 * Proves that an excluded server cannot start again with its old Raft
 * directory. If it could, Raft would accept it as a peer, and the logs would
 * diverge at the same indexes without an error. An unreachable node or a
 * Terminating pod is no proof.
 */
export function fenceOf(
  context: AssessContext,
  views: readonly ServerView[],
  server: KnownServer,
): Fence {
  const { slots } = context;
  const { nodeId, host } = server;
  const holder = holderOf(context, server);
  const ending =
    server.ending ?? (holder ? undefined : endingOf(context, server));
  // Gossip lists a deleted server as alive until it has stopped and was missed.
  const isStopping = ending && fenceOfNode(context, ending).state === 'waiting';
  const witness = views.find(({ probe }) =>
    probe.members?.some(
      it => nodeId && it.nodeId === nodeId && it.status === 'alive',
    ),
  );
  if (witness && !isStopping) {
    const found = evidence(
      `Consul/${witness.slot.name}`,
      '/v1/agent/members',
      `${nodeId} alive`,
      witness.probe.at,
    );
    const why = `is alive according to ${witness.slot.name}`;
    const isSilent = slots.some(
      slot =>
        slot.pod?.phase === 'Running' &&
        slot.pod.podIP === host &&
        views.every(view => view.slot !== slot || !view.probe.nodeId),
    );
    // A busy server may respond to the next probe.
    return isSilent
      ? {
          state: 'waiting',
          why: `${why}, but is not responding at the moment`,
          evidence: [found],
        }
      : {
          state: 'open',
          why: `${why}, and may have newer data. Save its data, then compare last_log_term and last_log_index in its “consul info” with those of ${witness.slot.name}. Stop it and delete its data only if it is behind. If it is ahead, recover from it manually: ${RECOVERY_GUIDE_URL}`,
          evidence: [found],
        };
  }
  const unlisted = withoutMemberList(views);
  if (unlisted) return unlisted;
  if (ending) return fenceAfter(context, views, ending, nodeId);
  const present =
    holder ?? slots.find(({ pod }) => pod?.podIP && pod.podIP === host);
  if (!present) return fenceOfUnknownServer(context, views, server);
  const view = views.find(({ slot }) => slot === present);
  return fenceInPod(context, present, view, server);
}
