import { GuardResult } from '../../model';
import { Survivor } from '../consul/facts/RepairFacts';
import { listServersCommand } from '../small/guards/askServers';
import { failedGuard } from '../small/guards/refuse';
import { OperationCase } from '../small/SmallCase';

/** The server that is asked for what all of them take in: the leader, if it answers itself. @internal */
export function pickServer(subject: OperationCase): Survivor | GuardResult {
  const { servers } = subject;
  return (
    servers.find(({ isLeader }) => isLeader) ??
    servers[0] ??
    failedGuard(
      'HasLeader',
      'No server tells its log and its place in raft, so that none can be asked for it.',
      {
        outcome: 'unknown',
        command: listServersCommand(subject, 'consul info'),
      },
    )
  );
}
