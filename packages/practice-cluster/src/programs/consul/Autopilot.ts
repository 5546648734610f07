import { timestamps } from '../../clock/timestamps';
import { ScopedClock } from '../../clock/ScopedClock';
import { AgentLog } from './AgentLog';
import { CONSUL_VERSION } from './consulVersion';
import { Gossip } from './Gossip';
import { Member } from './Member';
import { RaftServer } from './raft/LogEntry';
import { Raft } from './raft/Raft';

const HEALTH_MS = 2_000;
const RECONCILE_MS = 10_000;
const STABILIZATION_MS = 10_000;
const CONTACT_THRESHOLD_MS = 200;
/**
 * Measured delays until dead-server cleanup: after a failure, and after an
 * election.
 */
const AFTER_FAILURE_MS = 4_000;
const AFTER_ELECTION_MS = 3_000;
const LOGGER = 'agent.server.autopilot';

/** One server in `operator/autopilot/health`. */
export interface ServerHealth {
  ID: string;
  Name: string;
  Address: string;
  SerfStatus: string;
  Version: string;
  Leader: boolean;
  LastContact: string;
  LastTerm: number;
  LastIndex: number;
  Healthy: boolean;
  Voter: boolean;
  StableSince: string;
}

export interface ClusterHealth {
  Healthy: boolean;
  FailureTolerance: number;
  Servers: ServerHealth[];
}

/**
 * Runs on the leader: monitors server health, promotes stable servers to
 * voters, and removes dead servers as far as the quorum allows.
 */
export class Autopilot {
  private readonly clock: ScopedClock;
  private readonly stable = new Map<string, { healthy: boolean; at: number }>();
  private readonly startedAt: number;

  constructor(
    clock: ScopedClock,
    private readonly raft: Raft,
    private readonly gossip: Gossip,
    private readonly log: AgentLog,
  ) {
    this.clock = new ScopedClock(clock);
    this.startedAt = clock.now();
    log.line('INFO', LOGGER, 'reconciliation now enabled');
    this.observe();
    this.clock.every(HEALTH_MS, () => {
      this.observe();
      if (this.cleansUp) this.removeFailed();
    });
    this.clock.every(RECONCILE_MS, () => {
      this.promote();
      if (this.cleansUp) this.removeUnknown();
    });
  }

  stop(): void {
    this.clock.dispose();
    this.log.line('INFO', LOGGER, 'reconciliation now disabled');
  }

  health(): ClusterHealth {
    this.observe();
    const servers = this.raft.configuration.map(server => this.judge(server));
    const voters = servers.filter(({ Voter }) => Voter);
    const healthy = voters.filter(({ Healthy }) => Healthy).length;
    const quorum = Math.floor(voters.length / 2) + 1;
    return {
      Healthy: servers.every(({ Healthy }) => Healthy),
      FailureTolerance: Math.max(0, healthy - quorum),
      Servers: servers,
    };
  }

  private get cleansUp(): boolean {
    return this.raft.data.autopilot?.cleanupDeadServers ?? false;
  }

  private judge(server: RaftServer): ServerHealth {
    const member = this.memberOf(server);
    const contact = this.raft.contactMs(server.id);
    const isLeader = this.raft.leader()?.id === server.id;
    const stable = this.stable.get(server.id);
    return {
      ID: server.id,
      Name: member?.name ?? '',
      Address: server.address,
      SerfStatus: member?.status ?? 'none',
      Version: member ? CONSUL_VERSION : '',
      Leader: isLeader,
      LastContact: isLeader ? '0s' : `${contact ?? 0}ms`,
      LastTerm: contact === undefined ? 0 : this.raft.lastTerm,
      LastIndex: this.raft.indexOf(server.id) ?? 0,
      Healthy: stable?.healthy ?? false,
      Voter: server.voter,
      StableSince: timestamps.seconds(stable?.at ?? this.clock.now()),
    };
  }

  /** A server is stable since its health last changed. */
  private observe() {
    const now = this.clock.now();
    for (const server of this.raft.configuration) {
      const contact = this.raft.contactMs(server.id) ?? Infinity;
      const alive = this.memberOf(server)?.status === 'alive';
      const healthy = alive && contact <= CONTACT_THRESHOLD_MS;
      const before = this.stable.get(server.id);
      if (before?.healthy !== healthy) {
        this.stable.set(server.id, { healthy, at: now });
      }
    }
  }

  private promote() {
    const now = this.clock.now();
    for (const server of this.raft.configuration) {
      const stable = this.stable.get(server.id);
      const proven = stable?.healthy && now - stable.at >= STABILIZATION_MS;
      if (server.voter || !proven) continue;
      this.log.line('INFO', LOGGER, 'Promoting server', {
        id: server.id,
        address: server.address,
        name: this.memberOf(server)?.name ?? '',
      });
      this.raft.change({ kind: 'promote', id: server.id });
    }
  }

  private removeFailed() {
    const now = this.clock.now();
    if (now - this.startedAt < AFTER_ELECTION_MS) return;
    let removable = this.removableVoters();
    for (const server of this.raft.configuration) {
      const member = this.memberOf(server);
      if (member?.status !== 'failed') continue;
      if (now - member.changedAt < AFTER_FAILURE_MS) continue;
      if (server.voter && removable < 1) continue;
      if (server.voter) removable -= 1;
      this.log.line(
        'INFO',
        LOGGER,
        'Attempting removal of failed server node',
        { id: server.id, name: member.name, address: server.address },
      );
      this.gossip.removeFailed(member.name);
    }
  }

  /** Servers in the configuration that gossip does not know at all. */
  private removeUnknown() {
    let removable = this.removableVoters();
    for (const server of this.raft.configuration) {
      if (this.memberOf(server) || (server.voter && removable < 1)) continue;
      if (server.voter) removable -= 1;
      this.log.line('INFO', LOGGER, 'removing stale server', {
        id: server.id,
      });
      this.raft.change({ kind: 'remove', id: server.id });
    }
  }

  /**
   * How many voters one round may remove: a minority, and never below
   * `min_quorum`.
   */
  private removableVoters(): number {
    const voters = this.raft.configuration.filter(({ voter }) => voter).length;
    const minority = Math.floor((voters - 1) / 2);
    const { minQuorum = 0 } = this.raft.data.autopilot ?? {};
    return Math.min(minority, voters - minQuorum);
  }

  private memberOf(server: RaftServer): Member | undefined {
    return this.gossip.memberById(server.id);
  }
}
