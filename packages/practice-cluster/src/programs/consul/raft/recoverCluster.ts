import { RaftServer, RaftSnapshot } from './LogEntry';
import { RaftLog } from './RaftLog';
import { StateMachine } from './StateMachine';
import { StoredRaft } from './StoredRaft';

/**
 * What a server has, under another configuration. Nobody can tell any more
 * what of its log a quorum had taken, so that all of it counts as committed;
 * its term stays as it is.
 *
 * @public
 */
export function recoverCluster(
  { snapshot, entries }: StoredRaft,
  configuration: readonly RaftServer[],
): RaftSnapshot {
  const nowhere = { saveEntries() {}, saveSnapshot() {} };
  const log = new RaftLog(nowhere, snapshot, entries);
  const machine = new StateMachine(snapshot);
  machine.advance(log, log.lastIndex);
  return {
    index: log.lastIndex,
    term: log.lastTerm,
    configuration,
    configurationIndex: 1,
    data: machine.data,
  };
}
