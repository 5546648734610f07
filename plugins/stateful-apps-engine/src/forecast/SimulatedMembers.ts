import { majorityOf, QuorumView } from '../common';
import { countVoters, MembersFinding } from '../status/members/assessMembers';
import { limitTolerance } from '../status/members/memberData';

/**
 * The simulated voters of an app that has a member health provider. Their
 * number never changes, because replicas do not change the membership.
 */
export class SimulatedMembers {
  /** Whether some member may not rejoin after its restart. */
  isInDoubt = false;
  readonly #voters: number;
  /** The ordinals of the voters that are healthy now. Only they are known to rejoin. */
  readonly #healthy: ReadonlySet<number>;
  readonly #up: Set<number>;
  readonly #withData: Set<number>;

  /** @returns `undefined` if the current quorum is unknown. */
  static of(finding: MembersFinding | undefined): SimulatedMembers | undefined {
    const { membership, quorum } = finding ?? {};
    if (!membership || quorum?.canLose === undefined) return undefined;
    // Without a leader, no member is available, but each can vote.
    const up = membership.responding.filter(
      ({ isAvailable }) => isAvailable || !quorum.leader,
    );
    const ordinals = up.map(({ slot }) => slot.ordinal);
    return new SimulatedMembers(membership.voters, ordinals, finding);
  }

  private constructor(
    voters: number,
    up: readonly number[],
    private readonly finding?: MembersFinding,
  ) {
    this.#voters = voters;
    this.#healthy = new Set(up);
    this.#up = new Set(up);
    this.#withData = new Set(up);
  }

  get quorum(): QuorumView {
    const { view } = countVoters(this.#voters, this.#up.size, 0, true);
    return limitTolerance(view, this.finding, it =>
      this.#up.has(it.slot.ordinal),
    );
  }

  get hasQuorum(): boolean {
    return this.#up.size >= majorityOf(this.#voters);
  }

  wasHealthy(ordinal: number): boolean {
    return this.#healthy.has(ordinal);
  }

  stop(ordinals: readonly number[]): void {
    for (const ordinal of ordinals) this.#up.delete(ordinal);
  }

  /** Records that voters lose their data. Returns whether another voter has it. */
  loseData(ordinals: readonly number[]): boolean {
    for (const ordinal of ordinals) this.#withData.delete(ordinal);
    return this.#withData.size > 0;
  }

  rejoin(ordinals: readonly number[]): void {
    for (const ordinal of ordinals.filter(it => this.wasHealthy(it))) {
      this.#up.add(ordinal);
      this.#withData.add(ordinal);
    }
  }
}
