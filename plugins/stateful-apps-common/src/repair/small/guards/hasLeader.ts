import { evidence } from '../../../assess/checks/check';
import { GuardResult } from '../../../model';
import { OperationCase } from '../SmallCase';
import { listServersCommand } from './askServers';
import { failedGuard } from './refuse';

/** What changes raft or needs a copy of its data has to have a leader with a quorum behind it. @internal */
export function hasLeaderGuard(subject: OperationCase): GuardResult {
  const { consul, view } = subject;
  const leader = consul?.quorum.leader;
  const object = `Consul/${view.ref.name}`;
  const found = {
    evidence: [evidence(object, '/v1/status/leader', leader ?? 'none')],
    command: listServersCommand(
      subject,
      'consul operator raft list-peers -stale',
    ),
  };
  return leader
    ? {
        guard: 'HasLeader',
        outcome: 'pass',
        sentence: `${leader} leads.`,
        ...found,
      }
    : failedGuard(
        'HasLeader',
        `${
          consul?.quorum.sentence ?? 'No server could be asked.'
        } Without a leader nothing of this can be done.`,
        found,
      );
}
