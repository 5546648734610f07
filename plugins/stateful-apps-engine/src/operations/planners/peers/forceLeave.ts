import { evidence } from '../../../status/evidence';
import { leaveCommand } from '../../facts/commands';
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

/**
 * Removes a failed member from gossip without waiting Consul's 72 hours.
 */
function planForceLeave(
  subject: OperationCase,
  member: string,
): OperationResult {
  const { consul, context } = subject;
  const command = listServersCommand(subject, 'consul members');
  const entries = [...(consul?.serverStatuses.keys() ?? [])].filter(
    ({ name }) => name === member,
  );
  if (entries.length === 0) {
    return failedGuard('Applies', `There is no member named ${member}.`, {
      command,
    });
  }
  // A replacement has the same name, and the others do not know it until the
  // failed member has left.
  const running = entries.find(
    ({ gossip, slot }) =>
      gossip.seenAliveBy.some(ordinal => ordinal !== slot?.ordinal) ||
      (entries.length === 1 && gossip.status !== 'failed'),
  );
  const found = {
    evidence: entries.map(({ address, gossip }) =>
      evidence(
        `Consul/${member}`,
        '/v1/agent/members',
        `${gossip.status} at ${address ?? 'no address'}`,
      ),
    ),
    command,
  };
  if (running) {
    return failedGuard(
      'Applies',
      `${member} has not failed: it is ${running.gossip.status} in gossip.`,
      found,
    );
  }
  const server = pickServer(subject);
  if ('guard' in server) return server;
  const isAway = entries.some(
    entry => entry.raft?.voter && consul?.serverStatuses.get(entry) !== 'gone',
  );
  return {
    guards: [
      hasLeaderGuard(subject),
      isAway
        ? failedGuard(
            'GoneForGood',
            `${member} is a voter and may return with its data. Bring it back instead of removing it.`,
            found,
          )
        : {
            guard: 'GoneForGood',
            outcome: 'pass',
            sentence: `${member} has failed, and the other servers do not depend on it.`,
            ...found,
          },
    ],
    why: `Until ${member} is removed, the other members keep trying to reach it, and its services stay in Consul's catalog.`,
    untouched: ['the StatefulSet, its pods and its PVCs'],
    steps: () => [
      {
        sentence: `Force-leave ${member}, which removes it and its services from the cluster.`,
        commands: [leaveCommand(context.set, server.name, member)],
        expects:
          '“consul members” lists it as left. If it is still running, it rejoins automatically.',
        action: { type: 'force-leave', server: server.pin, member },
      },
      awaitLeaderStep(
        subject,
        server.name,
        'The other servers still have a leader.',
        'Wait until the other servers have applied the change.',
      ),
    ],
  };
}

export const forceLeavePlanner = definePlanner('force-leave', {
  needs: [],
  activity: 'Removing a failed member',
  plan: (subject, { member }) => planForceLeave(subject, member),
  result: () => 'Removed the failed member.',
});
