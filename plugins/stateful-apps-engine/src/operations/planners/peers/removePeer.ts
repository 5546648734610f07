import { execCommand, GuardResult, quote } from '../../../common';
import { configurationFact } from '../../../status/consul/evidence';
import { ServerStatus } from '../../../status/consul/serverStatus';
import {
  definePlanner,
  failedGuard,
  OperationCase,
  OperationResult,
} from '../../facts/OperationCase';
import {
  hasLeaderGuard,
  listServersCommand,
} from '../../judge/prechecks/commonGuards';
import { awaitLeaderStep } from '../shared/consulSteps';
import { pickServer } from '../shared/targets';

/** The precheck's outcome and message for each status of the peer. */
const RESULTS: Record<ServerStatus, [GuardResult['outcome'], string]> = {
  gone: ['pass', 'is not running, and its data is gone.'],
  alive: ['fail', 'is alive.'],
  away: [
    'fail',
    'is unavailable but still has its data. Bring it back, and it becomes a voter again.',
  ],
  unknown: [
    'unknown',
    'may still be running. Check its pod and its node first.',
  ],
};

/** The Raft peer with this ID, and its status. */
function findPeer({ consul }: OperationCase, nodeId: string) {
  return [...(consul?.serverStatuses ?? [])].find(
    ([entry]) => entry.raft && entry.nodeId === nodeId,
  );
}

/**
 * Removes a voter that no longer exists, so that it no longer counts towards
 * the quorum.
 */
function planRemovePeer(
  subject: OperationCase,
  nodeId: string,
): OperationResult {
  const { consul, context } = subject;
  if (!consul || consul.voters.size === 0) {
    return failedGuard(
      'Applies',
      consul?.quorum.sentence ?? 'No server could be queried.',
      { outcome: 'unknown' },
    );
  }
  const peer = findPeer(subject, nodeId);
  if (!peer) {
    return failedGuard('Applies', `No Raft peer has the ID ${nodeId}.`, {
      command: listServersCommand(
        subject,
        'consul operator raft list-peers -stale',
      ),
    });
  }
  const [{ name, gossip }, status] = peer;
  const found = [
    configurationFact(
      context,
      consul,
      `${name} (${nodeId}), ${gossip.status} in gossip`,
    ),
  ];
  const server = pickServer(subject);
  if ('guard' in server) return server;
  const [outcome, sentence] = RESULTS[status];
  return {
    guards: [
      hasLeaderGuard(subject),
      {
        guard: 'GoneForGood',
        outcome,
        sentence: `The ${name} server with this ID ${sentence}`,
        evidence: found,
        command: listServersCommand(subject, 'consul members -detailed'),
      },
    ],
    why: `${name} is gone but still counts as a voter, which reduces the failure tolerance.`,
    untouched: ['the StatefulSet, its pods and its PVCs'],
    steps: () => {
      const command = `consul operator raft remove-peer -id=${quote(nodeId)}`;
      return [
        {
          sentence: `Remove the stale Raft peer ${name}.`,
          commands: [execCommand(context.set, server.name, command)],
          expects: `“Removed peer with id "${nodeId}"”.`,
          action: { type: 'remove-peer', server: server.pin, nodeId },
        },
        awaitLeaderStep(
          subject,
          server.name,
          'The other servers still have a leader.',
          'Wait until the other servers have applied the change.',
        ),
      ];
    },
  };
}

export const removePeerPlanner = definePlanner('remove-peer', {
  needs: [],
  activity: 'Removing a stale peer',
  plan: (subject, { nodeId }) => planRemovePeer(subject, nodeId),
  result: () => 'Removed the stale Raft peer.',
});
