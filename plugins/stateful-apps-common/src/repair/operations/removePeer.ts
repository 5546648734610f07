import { configurationFact } from '../../assess/consul/evidence';
import { ServerStatus } from '../../assess/consul/serverStatus';
import { execCommand, quote } from '../../lib/shell';
import { GuardResult } from '../../model';
import { awaitLeaderStep } from '../consul/steps/sharedSteps';
import { hasLeaderGuard, listServersCommand } from './guards';
import { failedGuard, OperationCase, OperationResult } from './OperationCase';
import { pickServer } from './targets';

/** What each fate means for a server that is to be given up. */
const SAID: Record<ServerStatus, [GuardResult['outcome'], string]> = {
  gone: ['pass', 'runs nowhere, and its data are gone.'],
  alive: ['fail', 'is alive.'],
  away: [
    'fail',
    'is away and still has its data. Bring it back, and it votes again.',
  ],
  unknown: [
    'unknown',
    'may run or not: nobody can tell. Look at its pod and its node first.',
  ],
};

/** Raft's servers by their ids, and what has become of each. */
function findPeer({ consul }: OperationCase, nodeId: string) {
  return [...(consul?.serverStatuses ?? [])].find(
    ([entry]) => entry.raft && entry.nodeId === nodeId,
  );
}

/** A voter that no longer exists is taken out of raft, so that the quorum is counted without it. @internal */
export function planRemovePeer(
  subject: OperationCase,
  nodeId: string,
): OperationResult {
  const { consul, context } = subject;
  if (!consul || consul.voters.size === 0) {
    return failedGuard(
      'Applies',
      consul?.quorum.sentence ?? 'No server could be asked.',
      { outcome: 'unknown' },
    );
  }
  const peer = findPeer(subject, nodeId);
  if (!peer) {
    return failedGuard(
      'Applies',
      `No server with the id ${nodeId} is in raft.`,
      {
        command: listServersCommand(
          subject,
          'consul operator raft list-peers -stale',
        ),
      },
    );
  }
  const [{ name, gossip }, fate] = peer;
  const found = [
    configurationFact(
      context,
      consul,
      `${name} (${nodeId}), ${gossip.status} in gossip`,
    ),
  ];
  const asked = pickServer(subject);
  if ('guard' in asked) return asked;
  const [outcome, sentence] = SAID[fate];
  return {
    guards: [
      hasLeaderGuard(subject),
      {
        guard: 'GoneForGood',
        outcome,
        sentence: `The server of ${name} with this id ${sentence}`,
        evidence: found,
        command: listServersCommand(subject, 'consul members -detailed'),
      },
    ],
    why: `${name} counts as a voter without being there, and takes away a loss that the others could bear.`,
    untouched: ['the StatefulSet, its pods and its claims'],
    steps: () => {
      const command = `consul operator raft remove-peer -id=${quote(nodeId)}`;
      return [
        {
          sentence: `Take the former server of ${name} out of raft.`,
          commands: [execCommand(context.set, asked.name, command)],
          expects: `“Removed peer with id "${nodeId}"”.`,
          action: { type: 'remove-peer', server: asked.pin, nodeId },
        },
        awaitLeaderStep(
          subject,
          asked.name,
          'The others go on with a leader.',
          'Wait until the others have taken it in.',
        ),
      ];
    },
  };
}
