import { RECOVER_BY_HAND } from '../../../common';
import { hasHiddenLog, ServerView } from '../../../status/consul/serverView';
import { AssessContext } from '../../../status/context';
import { hostOffConfirmations } from '../../../status/hostsOff';
import { leaveCommand } from '../commands';
import { hostOffCommand, hostOffEvidence } from '../confirmations';
import { Fence, KnownServer } from '../RepairFacts';
import { isEmptyServer, isOnLostNode } from '../serverState';

/**
 * The last log index identifies the outage, because nothing is written without
 * a leader.
 */
function outageOf(views: readonly ServerView[]): string {
  const ends = views.map(({ probe }) => probe.raft?.lastLogIndex ?? 0);
  return String(Math.max(0, ...ends));
}

/**
 * The name of a running server that does not report its log, which may be the
 * longest.
 */
function silentServer(
  context: AssessContext,
  views: readonly ServerView[],
): string | undefined {
  const reporting = views.filter(
    view => view.probe.raft?.lastLogIndex !== undefined || isEmptyServer(view),
  );
  return context.slots.find(
    slot =>
      slot.pod?.phase === 'Running' &&
      !isOnLostNode(context, slot.pod) &&
      reporting.every(view => view.slot !== slot),
  )?.name;
}

/**
 * Fences a server whose pod was never observed, which requires an operator's
 * confirmation. A server that is only in gossip is confirmed by force-leaving
 * it, after which it no longer blocks the repair.
 */
export function fenceOfUnknownServer(
  context: AssessContext,
  views: readonly ServerView[],
  { name, nodeId = name, isGossip }: KnownServer,
): Fence {
  const why =
    'ran in an unknown location. Make sure that it is stopped and its data is deleted';
  const witness = views.find(({ probe }) =>
    probe.members?.some(member => member.nodeId === nodeId),
  );
  if (isGossip && witness) {
    return {
      state: 'open',
      why: `${why}, then force-leave it with the command`,
      evidence: [],
      command: leaveCommand(context.set, witness.slot.name, name),
    };
  }
  const silent = silentServer(context, views);
  if (views.some(it => it.slot.name === silent && hasHiddenLog(it))) {
    return {
      state: 'open',
      why: `${why}. A confirmation cannot be checked while ${silent} hides its Raft log, so recover manually: ${RECOVER_BY_HAND}`,
      evidence: [],
    };
  }
  if (silent) {
    return {
      state: 'waiting',
      why: `${why}. A confirmation cannot be checked until ${silent} reports its Raft log, which identifies this outage`,
      evidence: [],
    };
  }
  const server = { node: nodeId, outage: outageOf(views) };
  const confirmation = hostOffConfirmations(context).find(
    ({ node, outage }) => node === server.node && outage === server.outage,
  );
  return confirmation
    ? {
        state: 'fenced',
        why: `is stopped and its data is deleted, as confirmed by ${confirmation.who}`,
        evidence: [hostOffEvidence(context, confirmation)],
      }
    : {
        state: 'open',
        why: `${why}, then confirm that with the command`,
        evidence: [],
        command: hostOffCommand(context, [`${server.node}@${server.outage}`]),
      };
}
