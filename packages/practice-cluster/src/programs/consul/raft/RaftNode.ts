import { between } from '../../../clock/between';
import { ScopedClock } from '../../../clock/ScopedClock';
import { changeConfiguration } from './changeConfiguration';
import { contactAge } from './contactAge';
import { describeServers } from './describeServers';
import { judgeVote } from './judgeVote';
import { RaftServer, RaftSnapshot } from './LogEntry';
import { Poll, pollVoters } from './pollVoters';
import { quorumOf } from './quorumOf';
import { ApplyOutcome, ConfigurationChange, Raft, RaftState } from './Raft';
import { RaftDependencies } from './RaftDependencies';
import {
  AppendAnswer,
  AppendRequest,
  LeaderClaim,
  RaftPeer,
  VoteAnswer,
  VoteRequest,
} from './RaftPeer';
import { RaftRecord } from './RaftRecord';
import { RaftReport } from './RaftReport';
import { Replication } from './Replication';
import { StateCommand } from './StateData';

/** hashicorp/Raft's times with Consul's default multiplier of 5. */
const TIMEOUT_MS = 5_000;
const LEASE_MS = 2_500;
const HEARTBEAT_MS = 500;
/** How long the kernel tries to reach a silent address. */
const DIAL_MS = 3_000;

/**
 * One Raft server, with pre-vote elections and a log that only a quorum can
 * commit. Calls between servers take no time here; calls to a lost server fail
 * after the same delay as real ones.
 */
export class RaftNode implements Raft, RaftPeer {
  readonly id: string;
  state: RaftState = 'Follower';
  private readonly record: RaftRecord;
  private readonly report: RaftReport;
  private currentLeader: { id: string; address: string } | undefined;
  private heardAt: number | undefined;
  private replication: Replication | undefined;
  /** Callbacks of pending entries, by index. */
  private readonly waiting = new Map<number, (outcome: ApplyOutcome) => void>();
  /** Timers of the current Raft state. A state change cancels them. */
  private role: ScopedClock;

  constructor(private readonly on: RaftDependencies) {
    this.id = on.id;
    this.record = new RaftRecord(on.files, () => on.clock.now());
    this.report = new RaftReport(on.log, on.address);
    this.report.info('initial configuration', {
      index: this.record.log.configurationIndex,
      servers: describeServers(this.configuration),
    });
    this.role = new ScopedClock(on.clock);
    this.enterFollower();
  }

  get term() {
    return this.record.vote.current;
  }

  get lastIndex() {
    return this.record.log.lastIndex;
  }

  get lastTerm() {
    return this.record.log.lastTerm;
  }

  get configuration() {
    return this.record.log.configuration;
  }

  get data() {
    return this.record.machine.data;
  }

  get commitIndex() {
    return this.record.commitIndex;
  }

  get logEnd() {
    return this.record.log.end;
  }

  get snapshotEnd() {
    const { index = 0, term = 0 } = this.record.log.snapshot ?? {};
    return { index, term };
  }

  get hasHeardLeader() {
    return this.state === 'Leader' || this.heardAt !== undefined;
  }

  leader() {
    return this.currentLeader;
  }

  lastContactMs(): number | undefined {
    if (this.state === 'Leader') return 0;
    const now = this.on.clock.now();
    return this.heardAt && contactAge(this.heardAt, now, this.on.address);
  }

  contactMs(id: string): number | undefined {
    return id === this.id ? 0 : this.replication?.contactMs(id);
  }

  indexOf(id: string): number | undefined {
    return id === this.id ? this.lastIndex : this.replication?.matchOf(id);
  }

  bootstrap(servers: readonly RaftServer[]): void {
    if (this.lastIndex > 0) return;
    this.record.saveVote({ ...this.record.vote, current: 1 });
    this.record.write({ kind: 'configuration', servers });
  }

  apply(
    command: StateCommand,
    done: (outcome: ApplyOutcome) => void = () => {},
  ): void {
    if (this.state !== 'Leader') {
      done('no-leader');
      return;
    }
    this.waiting.set(this.record.write({ kind: 'command', command }), done);
    this.replicate();
  }

  change(change: ConfigurationChange): boolean {
    const { replication, configuration, record } = this;
    const hasCommitted = record.log.termAt(this.commitIndex) === this.term;
    if (!replication || !record.isSettled || !hasCommitted) return false;
    const servers = changeConfiguration(configuration, change);
    // Raft refuses a configuration without a voter, so a lone server that leaves stays one.
    if (!servers.some(({ voter }) => voter)) return false;
    this.report.change(change, servers);
    const index = record.write({ kind: 'configuration', servers });
    const gone = configuration.filter(
      ({ id }) => !servers.some(server => server.id === id),
    );
    // Sends the change to the removed servers too, if they are reachable.
    replication.sendAll(gone);
    for (const { id } of gone) replication.forget(id);
    this.replicate();
    return this.commitIndex >= index;
  }

  transferLeadership(to?: string): boolean {
    const [target] = this.configuration
      .filter(({ id, voter }) => voter && id !== this.id)
      .filter(({ id }) => to === undefined || id === to)
      .filter(server => this.on.reach(server).peer !== undefined)
      .sort((one, other) => this.matchOf(other) - this.matchOf(one));
    if (this.state !== 'Leader' || !target) return false;
    this.on.reach(target).peer?.timeoutNow();
    return true;
  }

  snapshot(): RaftSnapshot | string {
    return this.record.takeSnapshot();
  }

  restore({ index, data }: Pick<RaftSnapshot, 'index' | 'data'>): void {
    if (this.state !== 'Leader') return;
    this.record.restore(index, data);
    this.apply({ kind: 'noop' });
  }

  shutdown(): void {
    if (this.state === 'Shutdown') return;
    this.leave('Shutdown');
  }

  // RPCs from other servers.

  requestVote(request: VoteRequest): VoteAnswer | undefined {
    if (this.state === 'Shutdown') return undefined;
    const { granted, adopts, refusal } = judgeVote(request, {
      term: this.record.vote,
      lastIndex: this.lastIndex,
      lastTerm: this.lastTerm,
      configuration: this.configuration,
      leader: this.currentLeader?.id,
    });
    if (refusal) this.report.refusal(request, refusal, this.currentLeader);
    if (adopts) this.follow(request.term);
    if (granted && !request.pre) {
      const { term, candidate } = request;
      const vote = { current: term, votedIn: term, votedFor: candidate };
      this.record.saveVote(vote);
      this.heardAt = this.on.clock.now();
    }
    return { granted, term: this.term };
  }

  append(request: AppendRequest): AppendAnswer | undefined {
    if (!this.hear(request)) return this.answer(false);
    if (!this.record.accept(request)) return this.answer(false);
    this.heardAt = this.on.clock.now();
    return this.answer(true);
  }

  install(
    claim: LeaderClaim,
    snapshot: RaftSnapshot,
  ): AppendAnswer | undefined {
    if (!this.hear(claim)) return this.answer(false);
    this.record.install(snapshot);
    this.heardAt = this.on.clock.now();
    return this.answer(true);
  }

  timeoutNow(): void {
    if (this.state !== 'Shutdown') this.campaign(true);
  }

  private answer(accepted: boolean): AppendAnswer | undefined {
    if (this.state === 'Shutdown') return undefined;
    return { accepted, term: this.term, lastIndex: this.lastIndex };
  }

  /** Accepts the sender as the leader. Returns false if its term is stale. */
  private hear({ leader: id, address, term }: LeaderClaim): boolean {
    if (this.state === 'Shutdown' || term < this.term) return false;
    if (term > this.term || this.state !== 'Follower') this.follow(term);
    const isNew = this.currentLeader?.id !== id;
    this.currentLeader = { id, address };
    if (isNew) this.on.onNewLeader({ id, address });
    return true;
  }

  private follow(term: number) {
    const { vote } = this.record;
    if (term > vote.current) this.record.saveVote({ ...vote, current: term });
    if (this.state === 'Follower') this.currentLeader = undefined;
    else this.leave('Follower');
  }

  /** Leaves the current state. A leader fails its pending writes. */
  private leave(next: 'Follower' | 'Shutdown') {
    const led = this.state === 'Leader';
    this.role.dispose();
    this.role = new ScopedClock(this.on.clock);
    this.state = next;
    this.currentLeader = undefined;
    this.replication = undefined;
    if (led) this.heardAt = this.on.clock.now();
    if (next === 'Follower') this.enterFollower();
    const waiting = [...this.waiting.values()];
    this.waiting.clear();
    for (const done of waiting) done('no-leader');
    if (led) this.on.onLeadership(false);
  }

  private enterFollower() {
    this.report.enterFollower();
    this.awaitHeartbeat();
  }

  private awaitHeartbeat() {
    this.role.after(this.randomTimeout(), () => {
      this.awaitHeartbeat();
      const silence = this.on.clock.now() - (this.heardAt ?? -Infinity);
      if (silence < TIMEOUT_MS) return;
      const lost = this.currentLeader;
      this.currentLeader = undefined;
      if (this.report.silence(lost, this.standing())) this.campaign(false);
    });
  }

  private standing() {
    if (this.record.log.configurationIndex === 0) return 'alone';
    if (this.isVoter()) return 'voter';
    return this.record.isSettled ? 'outside' : 'non-voter';
  }

  private campaign(transfer: boolean) {
    this.role.dispose();
    this.role = new ScopedClock(this.on.clock);
    this.state = 'Candidate';
    this.currentLeader = undefined;
    this.report.enterCandidate(this.term + 1);
    this.role.after(this.randomTimeout(), () => {
      this.report.warn('Election timeout reached, restarting election');
      this.campaign(false);
    });
    if (transfer || this.on.preVoteDisabled || this.winsPreVote()) {
      this.elect(transfer);
    }
  }

  private winsPreVote(): boolean {
    const term = this.term + 1;
    const needed = quorumOf(this.configuration);
    const poll = this.poll({ term, pre: true, transfer: false });
    if (poll.newest > term) {
      this.follow(poll.newest);
      return false;
    }
    const late = poll.failures.some(({ silent }) => silent);
    const tell = () => this.report.preVote(term, poll, needed);
    if (late && poll.granted < needed) this.role.after(DIAL_MS, tell);
    else tell();
    return poll.granted >= needed;
  }

  private elect(transfer: boolean) {
    const term = this.term + 1;
    const vote = { current: term, votedIn: term, votedFor: this.id };
    this.record.saveVote(vote);
    const { newest, granted } = this.poll({ term, pre: false, transfer });
    if (newest > term) this.follow(newest);
    else if (granted >= quorumOf(this.configuration)) this.lead(granted);
  }

  private poll(ask: Pick<VoteRequest, 'term' | 'pre' | 'transfer'>): Poll {
    const { id: candidate, lastIndex, lastTerm } = this;
    const { address, reach } = this.on;
    const request = { ...ask, candidate, address, lastIndex, lastTerm };
    return pollVoters(request, this.configuration, reach);
  }

  private lead(tally: number) {
    this.role.dispose();
    this.role = new ScopedClock(this.on.clock);
    this.state = 'Leader';
    const { clock, address, reach } = this.on;
    this.currentLeader = { id: this.id, address };
    this.replication = new Replication({
      claim: { leader: this.id, address, term: this.term },
      log: this.record.log,
      now: () => clock.now(),
      commitIndex: () => this.commitIndex,
      reach,
    });
    this.report.enterLeader(this.term, tally, this.configuration, this.id);
    this.role.every(HEARTBEAT_MS, () => this.beat());
    this.role.every(LEASE_MS, () => {
      this.report.silent(this.replication?.silent(LEASE_MS) ?? [], LEASE_MS);
    });
    this.apply({ kind: 'noop' });
    this.on.onLeadership(true);
    this.on.onNewLeader({ id: this.id, address });
  }

  private beat() {
    this.replicate();
    if (!this.replication || this.replication.hasQuorum(LEASE_MS)) return;
    this.report.warn('failed to contact quorum of nodes, stepping down');
    this.follow(this.term);
  }

  /** Replicates the leader's log, and commits the entries that a quorum has. */
  private replicate() {
    const { replication } = this;
    const newer = replication?.sendAll(this.configuration);
    if (newer !== undefined) this.follow(newer);
    if (!replication || this.state !== 'Leader') return;
    const index = replication.quorumIndex();
    if (index <= this.commitIndex) return;
    if (this.record.log.termAt(index) !== this.term) return;
    this.record.commit(index, (at, done) => {
      const tell = this.waiting.get(at);
      this.waiting.delete(at);
      tell?.(done ? 'done' : 'refused');
    });
    this.replication?.sendAll(this.configuration);
    const isLeader = this.state === 'Leader';
    if (isLeader && this.record.isSettled && !this.isVoter()) {
      this.report.info('removed ourself, transitioning to follower');
      this.follow(this.term);
    }
  }

  private isVoter(): boolean {
    return this.configuration.some(({ id, voter }) => voter && id === this.id);
  }

  private matchOf({ id }: RaftServer): number {
    return this.replication?.matchOf(id) ?? 0;
  }

  private randomTimeout(): number {
    return between(this.on.random, TIMEOUT_MS, 2 * TIMEOUT_MS);
  }
}
