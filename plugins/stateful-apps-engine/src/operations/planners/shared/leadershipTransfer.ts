import { execCommand, quote, RepairStep } from '../../../common';
import {
  canTransferLeadership,
  transferUnsupportedReason,
} from '../../../status/consul/leadershipTransfer';
import { trailingLogs } from '../../../status/consul/replication';
import { OperationCase, versionOf } from '../../facts/OperationCase';
import { Survivor } from '../../facts/RepairFacts';
import { awaitLeaderStep } from './consulSteps';

/** The first remaining voter that the leader reports as nearly up to date. */
function findSuccessor(
  { consul }: OperationCase,
  leader: Survivor,
  leaving: readonly number[],
) {
  const voters = [...(consul?.voters ?? [])].flatMap(
    ([{ slot, raft }, alive]) =>
      slot && raft && alive ? [{ ...slot, ...raft }] : [],
  );
  const allowed = trailingLogs(
    consul?.views.find(({ slot }) => slot.ordinal === leader.ordinal),
  );
  const own = voters.find(({ nodeId }) => nodeId === leader.nodeId);
  return voters
    .filter(
      ({ ordinal, lastIndex = Infinity }) =>
        !leaving.includes(ordinal) &&
        lastIndex + allowed >= (own?.lastIndex ?? 0),
    )
    .sort((a, b) => a.ordinal - b.ordinal)[0];
}

function leavingLeader({ servers }: OperationCase, leaving: readonly number[]) {
  return servers.find(
    ({ isLeader, ordinal }) => isLeader && leaving.includes(ordinal),
  );
}

/**
 * Adds a warning to a plan's `why` if the leader stops and its version of Consul
 * cannot transfer leadership first.
 */
export function warnOfElection(
  subject: OperationCase,
  leaving: readonly number[],
  why: string,
): string {
  const leader = leavingLeader(subject, leaving);
  if (!leader) return why;
  const version = versionOf(subject, leader);
  if (canTransferLeadership(version)) return why;
  return `${why} ${transferUnsupportedReason(version)} Writes may pause for an election when ${leader.name} stops.`;
}

/**
 * Transfers leadership before the leader's pod is deleted, which avoids an
 * election.
 *
 * @param leaving - The ordinals of the pods to delete.
 * @returns no steps if none of them is the leader, no server can take over, or
 * the leader's version lacks the command. The prechecks do not count on a
 * transfer.
 */
export function transferLeadershipSteps(
  subject: OperationCase,
  leaving: readonly number[],
): RepairStep[] {
  const { context } = subject;
  const leader = leavingLeader(subject, leaving);
  if (!leader || !canTransferLeadership(versionOf(subject, leader))) return [];
  const next = findSuccessor(subject, leader, leaving);
  if (!next) return [];
  const { name } = next;
  const { dataPath } = leader.pin;
  // The command reads the node ID when it runs, because an earlier step may
  // have replaced the server.
  const nodeId = execCommand(
    context.set,
    name,
    `cat ${quote(`${dataPath}/node-id`)}`,
  );
  const command = `consul operator raft transfer-leader -id="$(${nodeId})"`;
  return [
    {
      sentence: `Transfer leadership from ${leader.name} to ${name}.`,
      commands: [execCommand(context.set, leader.name, command)],
      expects: 'The output is “Success”. Writes resume within a second.',
      action: { type: 'transfer-leader', server: leader.pin, toPod: name },
    },
    awaitLeaderStep(
      subject,
      name,
      `${name} is the leader.`,
      `Wait until ${name} is the leader.`,
    ),
  ];
}
