import { RaftServer, RaftSnapshot } from './LogEntry';
import { RaftLog } from './RaftLog';
import { StateMachine } from './StateMachine';
import { StoredRaft } from './StoredRaft';

/**
 * A server's state under a new configuration. It is unknown which entries a
 * quorum had stored, so all count as committed. The term is unchanged.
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
