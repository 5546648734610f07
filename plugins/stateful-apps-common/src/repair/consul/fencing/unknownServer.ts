import { ServerView } from '../../../assess/consul/serverView';
import { AssessContext } from '../../../assess/context';
import { leaveCommand } from '../../commands';
import {
  hostOffCommand,
  hostOffConfirmations,
  hostOffEvidence,
} from '../../confirmations';
import { Fence, KnownServer } from '../facts/RepairFacts';
import { isEmptyServer, isOnLostNode } from '../facts/serverState';

/** Without a leader nothing is written: the end of the log tells this outage from any other. */
function outageOf(views: readonly ServerView[]): string {
  const ends = views.map(({ probe }) => probe.raft?.lastLogIndex ?? 0);
  return String(Math.max(0, ...ends));
}

/** The name of a server that runs and does not tell its log at the moment: it may end later than all others. */
function silentServer(
  context: AssessContext,
  views: readonly ServerView[],
): string | undefined {
  const telling = views.filter(
    view => view.probe.raft?.lastLogIndex !== undefined || isEmptyServer(view),
  );
  return context.slots.find(
    slot =>
      slot.pod?.phase === 'Running' &&
      !isOnLostNode(context, slot.pod) &&
      telling.every(view => view.slot !== slot),
  )?.name;
}

/**
 * Of a server whose pod nobody has seen, so that only a person can know. Where
 * raft does not have it, they say by gossip that it is gone: it has left then,
 * and holds up nothing.
 *
 * @internal
 */
export function fenceOfUnknownServer(
  context: AssessContext,
  views: readonly ServerView[],
  { name, nodeId = name, isGossip }: KnownServer,
): Fence {
  const why =
    'ran in an unknown location. Make sure that it is stopped and its data is deleted';
  const teller = views.find(({ probe }) =>
    probe.members?.some(member => member.nodeId === nodeId),
  );
  if (isGossip && teller) {
    return {
      state: 'open',
      why: `${why}, then force-leave it with the command`,
      evidence: [],
      command: leaveCommand(context.set, teller.slot.name, name),
    };
  }
  const silent = silentServer(context, views);
  if (silent) {
    return {
      state: 'waiting',
      why: `${why}. A confirmation cannot be checked until ${silent} reports its Raft log, which identifies this outage`,
      evidence: [],
    };
  }
  const server = { node: nodeId, outage: outageOf(views) };
  const word = hostOffConfirmations(context).find(
    ({ node, outage }) => node === server.node && outage === server.outage,
  );
  return word
    ? {
        state: 'fenced',
        why: `is stopped and its data is deleted, as confirmed by ${word.who}`,
        evidence: [hostOffEvidence(context, word)],
      }
    : {
        state: 'open',
        why: `${why}, then confirm that with the command`,
        evidence: [],
        command: hostOffCommand(context, server),
      };
}
