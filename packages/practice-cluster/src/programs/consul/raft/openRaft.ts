import { AgentLog } from '../AgentLog';
import { parsePeers } from './parsePeers';
import { RaftFiles } from './RaftFiles';
import { RaftStartError } from './RaftStartError';
import { recoverCluster } from './recoverCluster';

const LOGGER = 'agent.server';

/**
 * Prepares the `raft` directory at startup. If the server has run before,
 * `peers.json` replaces its configuration; otherwise the file is deleted
 * unread. Throws {@link RaftStartError}.
 */
export function openRaft(files: RaftFiles, log: AgentLog, now: number): void {
  const peers = files.peers();
  if (!files.hasRun()) {
    files.prepare();
    if (peers === undefined) return;
    files.removePeers();
    const message = 'deleted peers.json file (see peers.info for details)';
    log.line('INFO', LOGGER, message);
    return;
  }
  if (peers === undefined) return;
  const found = 'found peers.json file, recovering Raft configuration...';
  log.line('INFO', LOGGER, found);
  const servers = parsePeers(peers);
  const stored = files.load();
  if (!stored) {
    throw new RaftStartError(
      'recovery failed: refused to recover cluster with no initial state, this is probably an operator error',
    );
  }
  files.saveSnapshot(recoverCluster(stored, servers), now);
  files.saveEntries([]);
  files.removePeers();
  const done = 'deleted peers.json file after successful recovery';
  log.line('INFO', LOGGER, done);
}
