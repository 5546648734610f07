import { evidence } from '../../assess/checks/check';
import {
  canTransferLeadership,
  transferUnsupportedReason,
} from '../../assess/consul/leadershipTransfer';
import { execCommand } from '../../lib/shell';
import { GuardResult } from '../../model';
import { listServersCommand } from './guards';
import { versionOf } from './leadershipTransfer';
import { failedGuard, OperationCase } from './OperationCase';

/**
 * Checks that autopilot reports every other server as a healthy, up-to-date
 * voter.
 *
 * @param ordinal - The server whose data is deleted.
 *
 * @internal
 */
export function othersHaveDataGuard(
  subject: OperationCase,
  ordinal: number,
): GuardResult {
  const { servers, view, consul, context, identities } = subject;
  const leader = servers.find(({ isLeader }) => isLeader);
  if (leader?.ordinal === ordinal) {
    const version = versionOf(subject, leader);
    if (!canTransferLeadership(version)) {
      return failedGuard(
        'OthersHaveData',
        `${leader.name} is the leader. ${transferUnsupportedReason(
          version,
        )} Restart ${
          leader.name
        } first, so that another server becomes the leader.`,
        {
          command: listServersCommand(
            subject,
            'consul operator raft list-peers',
          ),
        },
      );
    }
    return failedGuard(
      'OthersHaveData',
      `${leader.name} is the leader. Transfer leadership to another server first.`,
      {
        command: execCommand(
          context.set,
          leader.name,
          'consul operator raft transfer-leader',
        ),
      },
    );
  }
  const health = consul?.views.find(
    ({ slot }) => slot.ordinal === leader?.ordinal,
  )?.probe.autopilot?.servers;
  const others = context.slots.filter(
    slot => slot.role === 'replica' && slot.ordinal !== ordinal,
  );
  const behind = others.filter(slot => {
    const server = servers.find(it => it.ordinal === slot.ordinal);
    const reported = health?.find(it => it.nodeId === server?.nodeId);
    const isHealthy = identities.get(slot.ordinal)?.state === 'healthy';
    return !isHealthy || !reported?.healthy || !reported.voter;
  });
  const found = {
    evidence: (health ?? []).map(({ nodeId, healthy, voter, lastIndex }) =>
      evidence(
        `Consul/${servers.find(it => it.nodeId === nodeId)?.name ?? nodeId}`,
        '/v1/operator/autopilot/health',
        `${healthy ? 'healthy' : 'not healthy'}, ${
          voter ? 'voter' : 'non-voter'
        }, at index ${lastIndex}`,
      ),
    ),
    command: listServersCommand(subject, 'consul operator autopilot state'),
  };
  if (!health || (view.quorum?.canLose ?? 0) < 1 || behind.length > 0) {
    const [first] = behind;
    const why = first
      ? `${first.name} is not a voter, or has not caught up.`
      : view.quorum?.sentence ?? 'The failure tolerance is unknown.';
    return failedGuard(
      'OthersHaveData',
      health
        ? why
        : 'The leader does not report the health of the other servers.',
      { ...found, ...(!health && { outcome: 'unknown' }) },
    );
  }
  return {
    guard: 'OthersHaveData',
    outcome: 'pass',
    sentence: `All other servers are up-to-date voters. ${view.quorum?.sentence}`,
    ...found,
  };
}
