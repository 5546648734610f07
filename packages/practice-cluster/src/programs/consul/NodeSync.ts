import { ScopedClock } from '../../clock/ScopedClock';
import { LocalAgent } from './LocalAgent';
import { leaderErrors } from './leaderErrors';
import { nameHolder } from './raft/nameHolder';
import { StateData } from './raft/StateData';
import { ServerPeer } from './ServerPeer';

const AGAIN_MS = 60_000;
const AFTER_FAILURE_MS = 18_000;

/**
 * Keeps an agent's own catalog node current (anti-entropy). A healthy node with
 * the same name blocks registration until it is removed.
 */
export class NodeSync {
  private clock: ScopedClock | undefined;
  private wasSynced = false;

  constructor(private readonly agent: LocalAgent) {}

  /** Starts or restarts the sync after a delay. */
  start(delayMs: number): void {
    this.clock?.dispose();
    this.clock = new ScopedClock(this.agent.context.clock);
    this.clock.after(delayMs, () => this.attempt());
  }

  private attempt() {
    const leader = this.agent.leaderServer();
    if (typeof leader === 'string' || !leader.raft) {
      this.start(AFTER_FAILURE_MS);
      return;
    }
    const { agent } = this;
    const { name, address } = agent.gossip.member(agent.config.nodeName)!;
    const id = agent.nodeId;
    if (!this.mayWrite(leader)) {
      const fields = { node: id, accessorID: '' };
      agent.log.line(
        'WARN',
        'agent',
        'Node info update blocked by ACLs',
        fields,
      );
      return;
    }
    const { data } = leader.raft;
    const node = data.nodes.get(name);
    if (node?.id === id && node.address === address) {
      this.succeed();
      return;
    }
    leader.raft.apply({ kind: 'register', name, id, address }, outcome => {
      if (outcome === 'done') this.succeed();
      else this.fail(data, name, id);
    });
  }

  private succeed() {
    if (!this.wasSynced) {
      this.agent.log.line('INFO', 'agent', 'Synced node info');
    }
    this.wasSynced = true;
    this.start(AGAIN_MS);
  }

  private fail(data: StateData, name: string, id: string) {
    const holder = nameHolder(data, name, id);
    const error = holder
      ? `rpc error making call: failed inserting node: Error while renaming Node ID: "${id}": Node name ${name} is reserved by node ${holder.id} with name ${name} (${holder.address})`
      : leaderErrors.none;
    const message = 'failed to sync remote state';
    this.agent.log.line('ERROR', 'agent.anti_entropy', message, { error });
    this.wasSynced = false;
    this.start(AFTER_FAILURE_MS);
  }

  /** Whether the agent's own token lets it write its node. */
  private mayWrite(leader: ServerPeer): boolean {
    const { enabled, deny, agentToken } = this.agent.config.acl;
    if (!enabled || !deny) return true;
    const tokens = leader.raft?.data.managementTokens;
    return agentToken !== undefined && tokens?.has(agentToken) === true;
  }
}
