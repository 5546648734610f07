import {
  ForecastBlocker,
  ForecastStep,
  IdentityView,
  StatefulSetFacts,
} from '../../model';
import { advance } from '../consul/raftEvents';
import {
  currentRaftState,
  hasQuorum,
  quorumOf,
  RaftState,
} from '../consul/raftState';
import { ForecastCase } from '../ForecastCase';
import { Tristate } from '../replicaFacts';
import { TYPICAL_DURATIONS } from '../typicalDurations';
import { joinNames, pluralizeVerb } from '../wording';

/**
 * - `stopped`: writes, or what an identity serves, stopped for a while.
 * - `narrow`: a server left in the very seconds in which another became a voter.
 * - `hurried`: the quorum hangs on a server that has hardly time enough to leave.
 * - `emptied`: data that nobody else has are gone.
 * - `held`: something waits, and goes no further by itself.
 *
 * @internal
 */
export type SimulationFlag =
  | 'stopped'
  | 'narrow'
  | 'hurried'
  | 'emptied'
  | 'held';

/** How the app would stand at one moment of a forecast, and what has happened until then. @internal */
export class Simulation {
  readonly steps: ForecastStep[] = [];
  readonly marks = new Set<SimulationFlag>();
  /** What was taken at its best or worst, for want of knowledge. */
  readonly notKnown = new Set<string>();
  /** Nodes of the pods that are ready or will be, by ordinal. */
  readonly pods = new Map<number, string>();
  /** Nodes that take no pods any more. */
  readonly closed = new Set<string>();
  /** What pods wait for that find no place. */
  readonly waiting = new Map<number, ForecastBlocker>();
  /** Number of pods that are wanted. */
  replicas: number;
  /** Left out where it is not known, and for apps without a quorum. */
  raft?: RaftState;
  /** What would make it safer. */
  remedy?: string;
  /** Ordinal of the server that leads; left out once it is lost. */
  leader?: number;

  /** @param hopes - whether what is not known is taken at its best. */
  constructor(readonly subject: ForecastCase, private readonly hopes: boolean) {
    for (const { ordinal, pod, place, state } of subject.identities.values()) {
      const comes = pod?.ready || state === 'healthy' || state === 'healing';
      if (pod && comes) this.pods.set(ordinal, place?.node ?? '');
    }
    this.replicas = subject.view.set.replicas;
    this.raft = currentRaftState(subject);
    const leads = [...subject.identities.values()].find(
      ({ member }) => member?.raft === 'leader',
    );
    this.leader = leads?.ordinal;
  }

  get set(): StatefulSetFacts {
    return this.subject.context.set;
  }

  get isConsul(): boolean {
    return this.subject.view.kind === 'consul';
  }

  nameOf(ordinal: number): string {
    return `${this.set.name}-${ordinal}`;
  }

  identity(ordinal: number): IdentityView | undefined {
    return this.subject.identities.get(ordinal);
  }

  /** Takes an answer as it is; one that is not known at its best or worst, and notes why. */
  assume(answer: Tristate, why: string): boolean {
    if (answer !== 'unknown') return answer === 'yes';
    this.notKnown.add(why);
    return this.hopes;
  }

  /** Adds what happens; the quorum is the one of this moment. */
  addStep(
    step: Partial<ForecastStep> & { sentence: string },
    ordinals: number[],
  ) {
    const quorum = this.raft && quorumOf(this.raft);
    const canWrite = this.raft && hasQuorum(this.raft) ? 'yes' : 'no';
    const isCounted = quorum?.view.canLose !== undefined;
    this.steps.push({
      identities: ordinals.map(ordinal => this.nameOf(ordinal)),
      ...(quorum && { quorum: quorum.view }),
      ...(this.isConsul && { writes: isCounted ? canWrite : 'unknown' }),
      lost: [],
      blockers: [],
      ...step,
    });
    if (this.steps.at(-1)?.writes === 'no') this.marks.add('stopped');
  }
}

/** Lets time pass until nothing changes any more by itself. @internal */
export function settle(course: Simulation): void {
  const { raft } = course;
  if (!raft) return;
  const before = quorumOf(raft).view;
  const later = advance(raft, Infinity);
  const after = quorumOf(later).view;
  course.raft = later;
  const isSame =
    before.voters === after.voters && before.aliveVoters === after.aliveVoters;
  if (isSame) return;
  const { voters, aliveVoters } = after;
  const returns = raft.servers.some(
    server => server.voter && server.votesAt !== undefined,
  );
  const seconds = Math.max(later.at - raft.at, 1);
  course.addStep(
    {
      sentence:
        aliveVoters === voters && hasQuorum(later)
          ? `All ${voters} servers vote.`
          : `${aliveVoters} of ${voters} voters are there.`,
      // The figures that time passes by are the greatest of their ranges.
      seconds: returns
        ? [...TYPICAL_DURATIONS.return]
        : [Math.ceil(seconds / 2), Math.ceil(seconds)],
    },
    [],
  );
}

/** Says of pods that nothing brings them back by itself. @internal */
export function reportNoReturn(names: readonly string[]): string {
  const verb = pluralizeVerb(names, 'stays', 'stay');
  return `${joinNames(names)} ${verb} away until somebody acts.`;
}
