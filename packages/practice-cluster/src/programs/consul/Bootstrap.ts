import { ScopedClock } from '../../clock/ScopedClock';
import { AgentLog } from './AgentLog';
import { consulPorts } from './consulPorts';
import { Member } from './Member';
import { RaftServer } from './raft/LogEntry';
import { Raft } from './raft/Raft';

const LOGGER = 'agent.server';
const MAX_TRIES = 6;
/**
 * One request's latency. The other servers query during it, so all bootstrap
 * with the same configuration.
 */
const CALL_MS = 60;

/**
 * Creates the first Raft configuration once `bootstrap-expect` servers are
 * known and none of them has one.
 */
export class Bootstrap {
  private done = false;
  private running = false;
  /**
   * Whether Raft data existed at startup. Entries that a leader replicates
   * later do not count.
   */
  private readonly hadData: boolean;

  constructor(
    private readonly expect: number,
    private readonly clock: ScopedClock,
    private readonly raft: Raft,
    private readonly log: AgentLog,
    /** Raft addresses that a server reports, or why it does not. */
    private readonly peersOf: (address: string) => readonly string[] | string,
  ) {
    this.hadData = raft.lastIndex > 0;
  }

  /** Tries to bootstrap. Called whenever a member joins. */
  attempt(members: readonly Member[]): void {
    if (this.done || this.running || this.expect === 0) return;
    if (this.hadData) {
      this.log.line(
        'INFO',
        LOGGER,
        'Raft data found, disabling bootstrap mode',
      );
      this.done = true;
      return;
    }
    const servers = members.filter(({ tags }) => tags.role === 'consul');
    const other = servers.find(
      ({ tags }) => tags.expect && tags.expect !== String(this.expect),
    );
    if (other) {
      this.log.line(
        'ERROR',
        LOGGER,
        'Member has a conflicting expect value. All nodes should expect the same number.',
        { member: other.name },
      );
      return;
    }
    if (servers.length < this.expect) return;
    this.running = true;
    this.confirm(servers, 0, 0);
  }

  /** Asks one server after the other whether it has peers. */
  private confirm(servers: readonly Member[], at: number, tries: number) {
    if (at === servers.length) {
      this.bootstrap(servers);
      return;
    }
    const { name, address } = servers[at];
    const peers = this.peersOf(address);
    if (typeof peers === 'string' && tries < MAX_TRIES) {
      const seconds = 2 ** tries;
      this.log.line(
        'ERROR',
        LOGGER,
        'Failed to confirm peer status for server (will retry).',
        { server: name, retry_interval: `${seconds}s`, error: peers },
      );
      this.clock.after(seconds * 1000, () =>
        this.confirm(servers, at, tries + 1),
      );
      return;
    }
    if (typeof peers !== 'string' && peers.length > 0) {
      this.log.line(
        'INFO',
        LOGGER,
        'Existing Raft peers reported by server, disabling bootstrap mode',
        { server: name },
      );
      this.done = true;
      return;
    }
    this.clock.after(CALL_MS, () => this.confirm(servers, at + 1, 0));
  }

  private bootstrap(servers: readonly Member[]) {
    this.done = true;
    if (this.raft.lastIndex > 0) return;
    const configuration: RaftServer[] = servers.map(({ address, tags }) => ({
      id: tags.id,
      address: `${address}:${consulPorts.server}`,
      voter: true,
    }));
    this.log.line(
      'INFO',
      LOGGER,
      'Found expected number of peers, attempting bootstrap',
      { peers: configuration.map(({ address }) => address).join(',') },
    );
    this.raft.bootstrap(configuration);
  }
}
