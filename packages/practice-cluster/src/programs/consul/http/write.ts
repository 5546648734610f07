import { StateCommand } from '../raft/StateData';
import { Exchange } from './Exchange';

/**
 * Writes a log entry on the leader, and responds with whether it took effect.
 */
export function write(
  exchange: Exchange,
  command: StateCommand,
  permission: string,
  resource?: string,
): void {
  exchange.withLeader(leader => {
    if (!exchange.mayOrRefuse(permission, resource, leader)) return;
    leader.raft?.apply(command, outcome => {
      if (outcome === 'no-leader') {
        exchange.text(500, 'leadership lost while committing log');
      } else {
        exchange.json(outcome === 'done');
      }
    });
  });
}
