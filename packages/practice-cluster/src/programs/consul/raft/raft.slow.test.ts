import * as fc from 'fast-check';
import { SeededRandom } from '../../../clock/SeededRandom';
import { ScopedClock } from '../../../clock/ScopedClock';
import { VirtualClock } from '../../../clock/VirtualClock';
import { ContainerFiles } from '../../ContainerFiles';
import { Volume } from '../../Volume';
import { AgentLog } from '../AgentLog';
import { LogEntry } from './LogEntry';
import { RaftFiles } from './RaftFiles';
import { RaftNode } from './RaftNode';
import { recoverCluster } from './recoverCluster';

const voter = (at: number) => ({
  id: `s${at}`,
  address: `10.0.0.${at}:8300`,
  voter: true,
});

/** Bare Raft servers that can be partitioned, with persistent disks. */
class Servers {
  readonly clock = VirtualClock.create(0);
  readonly nodes: Array<RaftNode | undefined>;
  /** Values that a quorum has acknowledged, in order. */
  readonly acknowledged: string[] = [];
  private readonly cut = new Set<number>();
  private readonly random = SeededRandom.create(7);
  private readonly scopes: ScopedClock[] = [];
  private readonly disks: RaftFiles[];
  private written = 0;

  constructor(readonly count: number) {
    this.disks = Array.from({ length: count }, () => {
      const volume = new Volume(this.clock);
      return new RaftFiles(new ContainerFiles(volume, []), '/raft');
    });
    this.nodes = this.disks.map((_, at) => this.start(at));
    const servers = this.disks.map((_, at) => voter(at));
    for (const node of this.nodes) node?.bootstrap(servers);
  }

  /** Recovers a server with a `peers.json` that lists only itself. */
  startAlone(at: number): RaftNode {
    const disk = this.disks[at];
    const snapshot = recoverCluster(disk.load()!, [voter(at)]);
    disk.saveSnapshot(snapshot, this.clock.now());
    disk.saveEntries([]);
    return this.start(at);
  }

  start(at: number): RaftNode {
    const scope = new ScopedClock(this.clock);
    this.scopes[at] = scope;
    const node = new RaftNode({
      id: `s${at}`,
      address: `10.0.0.${at}:8300`,
      clock: scope,
      random: this.random,
      log: new AgentLog(this.clock, () => {}),
      files: this.disks[at],
      reach: ({ id }) => {
        const other = Number(id.slice(1));
        const apart = this.cut.has(at) || this.cut.has(other);
        return apart
          ? { error: 'i/o timeout', silent: true }
          : { peer: this.nodes[other] };
      },
      onLeadership: () => {},
      onNewLeader: () => {},
    });
    if (this.nodes) this.nodes[at] = node;
    return node;
  }

  kill(at: number) {
    this.scopes[at].dispose();
    this.nodes[at] = undefined;
  }

  setCut(at: number, isCut: boolean) {
    if (isCut) this.cut.add(at);
    else this.cut.delete(at);
  }

  /** Writes through every server that considers itself the leader. */
  write() {
    for (const node of this.nodes) {
      if (node?.state !== 'Leader') continue;
      const value = `v${(this.written += 1)}`;
      node.apply(
        { kind: 'kv-set', key: value, value, flags: 0 },
        outcome => outcome === 'done' && this.acknowledged.push(value),
      );
    }
  }

  leaders(): RaftNode[] {
    return this.nodes.filter(
      (node): node is RaftNode => node?.state === 'Leader',
    );
  }

  entries(at: number): readonly LogEntry[] {
    return this.disks[at].load()?.entries ?? [];
  }
}

/** What can happen to servers; `at` is taken modulo their number. */
const deeds = fc.array(
  fc.record({
    what: fc.constantFrom('write', 'kill', 'start', 'cut', 'mend', 'wait'),
    at: fc.nat(4),
    seconds: fc.integer({ min: 0, max: 30 }),
  }),
  { maxLength: 40 },
);

describe('a raft server', () => {
  it('loses nothing that a quorum has acknowledged, whatever happens to how many', async () => {
    await fc.assert(
      fc.property(deeds, fc.constantFrom(3, 5), (plan, count) => {
        const servers = new Servers(count);
        servers.clock.advance(30_000);
        const ledTerms = new Map<number, string>();
        for (const { what, at: any, seconds } of plan) {
          const at = any % count;
          if (what === 'write') servers.write();
          if (what === 'kill' && servers.nodes[at]) servers.kill(at);
          if (what === 'start' && !servers.nodes[at]) servers.start(at);
          if (what === 'cut') servers.setCut(at, true);
          if (what === 'mend') servers.setCut(at, false);
          servers.clock.advance(seconds * 1000);
          for (const { id, term } of servers.leaders()) {
            // One leader a term.
            expect(ledTerms.get(term) ?? id).toBe(id);
            ledTerms.set(term, id);
          }
        }
        for (let at = 0; at < count; at += 1) {
          servers.setCut(at, false);
          if (!servers.nodes[at]) servers.start(at);
        }
        servers.clock.advance(120_000);
        expect(servers.leaders()).toHaveLength(1);
        const all = Array.from({ length: count }, (_, at) =>
          servers.entries(at),
        );
        for (const entries of all) expect(entries).toEqual(all[0]);
        for (const node of servers.nodes) {
          const keys = [...node!.data.kv.keys()];
          expect(keys).toEqual(expect.arrayContaining(servers.acknowledged));
        }
      }),
      { numRuns: 60 },
    );
  });

  it('alone keeps what it has, writes nothing more, and asks for votes in vain', () => {
    const servers = new Servers(3);
    servers.clock.advance(30_000);
    servers.write();
    const leader = servers.leaders()[0];
    const survivor = Number(leader.id.slice(1));
    for (const at of [0, 1, 2]) if (at !== survivor) servers.kill(at);
    const { term } = leader;
    servers.write();
    expect(servers.acknowledged).toEqual(['v1']);
    servers.clock.advance(600_000);
    expect(leader.state).toBe('Candidate');
    expect(leader.leader()).toBeUndefined();
    // Without pre-vote, the partitioned server's term would have kept rising.
    expect(leader.term).toBe(term);
    expect([...leader.data.kv.keys()]).toEqual(['v1']);
    expect(leader.lastIndex).toBe(leader.commitIndex + 1);
  });

  it('puts a snapshot in the place of a long log, and sends it to who was away', () => {
    const servers = new Servers(3);
    servers.clock.advance(30_000);
    const away = servers.nodes.findIndex(node => node?.state === 'Follower');
    servers.kill(away);
    for (let count = 0; count < 1_100; count += 1) servers.write();
    expect(servers.entries((away + 1) % 3).length).toBeLessThan(200);
    servers.start(away);
    servers.clock.advance(60_000);
    expect(servers.nodes[away]?.data.kv.size).toBe(1_100);
    servers.kill(away);
    const again = servers.start(away);
    // The snapshot's data is available at once; the rest needs a leader.
    expect(again.data.kv.size).toBeGreaterThan(1_000);
    expect(again.lastIndex).toBe(servers.leaders()[0].lastIndex);
  });

  it('that returns with a longer log takes that of the leader in its place', () => {
    const servers = new Servers(3);
    servers.clock.advance(30_000);
    const kept = servers.nodes.findIndex(node => node?.state === 'Follower');
    const away = (kept + 1) % 3;
    servers.write();
    servers.kill(kept);
    for (let count = 0; count < 9; count += 1) servers.write();
    servers.nodes[away]!.snapshot();
    servers.kill(away);
    servers.kill((kept + 2) % 3);

    const leader = servers.startAlone(kept);
    servers.clock.advance(30_000);
    servers.write();
    const returned = servers.start(away);
    expect(returned.commitIndex).toBeGreaterThan(leader.lastIndex);
    leader.change({ kind: 'add', server: { ...voter(away), voter: false } });
    servers.clock.advance(10_000);
    expect(returned.lastIndex).toBe(leader.lastIndex);
    expect([...returned.data.kv.keys()]).toEqual(['v1', 'v11']);
  });
});
