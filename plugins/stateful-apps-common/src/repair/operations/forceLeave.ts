import { evidence } from '../../assess/checks/check';
import { leaveCommand } from '../commands';
import { awaitLeaderStep } from '../consul/steps/sharedSteps';
import { hasLeaderGuard, listServersCommand } from './guards';
import { failedGuard, OperationCase, OperationResult } from './OperationCase';
import { pickServer } from './targets';

/** A failed member is taken out of the gossip, rather than after the 72 hours that Consul waits. @internal */
export function planForceLeave(
  subject: OperationCase,
  member: string,
): OperationResult {
  const { consul, context } = subject;
  const command = listServersCommand(subject, 'consul members');
  const entries = [...(consul?.serverStatuses.keys() ?? [])].filter(
    ({ name }) => name === member,
  );
  if (entries.length === 0) {
    return failedGuard('Applies', `No member is called ${member}.`, {
      command,
    });
  }
  // Its successor has the same name, and is not known to the others before it has left.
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
  const asked = pickServer(subject);
  if ('guard' in asked) return asked;
  const isAway = entries.some(
    entry => entry.raft?.voter && consul?.serverStatuses.get(entry) !== 'gone',
  );
  return {
    guards: [
      hasLeaderGuard(subject),
      isAway
        ? failedGuard(
            'GoneForGood',
            `${member} is a voter and may come back with its data. Bring it back rather than count without it.`,
            found,
          )
        : {
            guard: 'GoneForGood',
            outcome: 'pass',
            sentence: `${member} has failed, and the others do not count on it.`,
            ...found,
          },
    ],
    why: `The others go on trying to reach ${member}, and the catalog has its services, until it is taken out.`,
    untouched: ['the StatefulSet, its pods and its claims'],
    steps: () => [
      {
        sentence: `Have ${member} leave.`,
        commands: [leaveCommand(context.set, asked.name, member)],
        expects: `“consul members” calls it left. If it runs after all, it joins again by itself.`,
        action: { type: 'force-leave', server: asked.pin, member },
      },
      awaitLeaderStep(
        subject,
        asked.name,
        'The others go on with a leader.',
        'Wait until the others have taken it in.',
      ),
    ],
  };
}
