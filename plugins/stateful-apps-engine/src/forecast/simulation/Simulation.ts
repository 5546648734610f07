import {
  ForecastBlocker,
  ForecastStep,
  IdentityView,
  StatefulSetFacts,
  TYPICAL_DURATIONS,
} from '../../common';
import { isReturning } from '../../status/identityState';
import { assessPatroni } from '../../status/replication/patroni';
import {
  awaitingUpdate,
  replacesUnavailable,
} from '../../status/rollout/replacement';
import { isDataOpaque } from '../../status/workload';
import { advance } from '../consul/raftEvents';
import {
  currentRaftState,
  hasQuorum,
  quorumOf,
  RaftState,
} from '../consul/raftState';
import { ForecastCase, mayCountOn } from '../ForecastCase';
import { describeLostEdits, Tristate } from '../replicaFacts';
import { SimulatedMembers } from '../SimulatedMembers';
import { joinNames, pluralizeVerb } from '../wording';

/**
 * - `stopped`: writes, or a replica's service, stopped temporarily.
 * - `narrow`: a server may leave just as another becomes a voter, or nothing paces a rollout.
 * - `hurried`: quorum depends on a server that barely has time to leave.
 * - `emptied`: the only copy of some data is lost.
 * - `grown`: pods were added to an app whose membership does not follow them.
 * - `held`: the change is blocked until an operator acts.
 */
export type SimulationFlag =
  | 'stopped'
  | 'narrow'
  | 'hurried'
  | 'emptied'
  | 'grown'
  | 'held'
  /** Another StatefulSet competes for the evictions that a PDB allows. */
  | 'contested';

/** The simulated state of the app, and the steps that led to it. */
export class Simulation {
  readonly steps: ForecastStep[] = [];
  readonly marks = new Set<SimulationFlag>();
  /** The unknowns for which the best or worst case was assumed. */
  readonly notKnown = new Set<string>();
  /** Nodes of the pods that are ready or will be, by ordinal. */
  readonly pods = new Map<number, string>();
  /** Nodes that were cordoned or lost. */
  readonly closed = new Set<string>();
  /** Nodes that were replaced, or are back after an outage. */
  readonly returned = new Set<string>();
  /** The replicas whose local volumes are gone. */
  readonly withoutDisk = new Set<number>();
  /** The nodes whose disks are gone, from the view of those replicas. */
  diskLoss: 'node' | 'all-nodes' = 'node';
  /** What blocks each pod that cannot start, by ordinal. */
  readonly waiting = new Map<number, ForecastBlocker>();
  /** The ordinals of the pods that stop. */
  readonly stopped = new Set<number>();
  /** The outdated pods that a rollout deletes as soon as they turn unready. */
  readonly exposed = new Set<number>();
  /** The pods that a rollout deleted for that reason, until `startPods` recreates them. */
  readonly outOfTurn: number[] = [];
  /** The fewest pods that were ready at any time after a pod stopped. */
  fewestReady = Infinity;
  /** The desired number of pods. */
  replicas: number;
  /** Absent if unknown, and for apps without a quorum. */
  raft?: RaftState;
  /** Absent if the quorum is unknown, and for apps without a member health provider. */
  readonly members?: SimulatedMembers;
  /** The node that a drain leaves cordoned. */
  drained?: string;
  /** A setting that would make the scenario safer. */
  remedy?: string;
  /** The leader's ordinal. Absent once the leader is lost. */
  leader?: number;

  /** @param hopes - whether to assume the best case for unknowns. */
  constructor(
    readonly subject: ForecastCase,
    private readonly hopes: boolean,
  ) {
    for (const identity of subject.identities.values()) {
      const { ordinal, pod, place, state } = identity;
      const comes = pod?.ready || state === 'healthy' || isReturning(identity);
      if (pod && comes && mayCountOn(subject, identity))
        this.pods.set(ordinal, place?.node ?? '');
    }
    this.replicas = subject.view.set.replicas;
    this.raft = currentRaftState(subject);
    this.members = SimulatedMembers.of(subject.members);
    const leads = [...subject.identities.values()].find(
      ({ member, health }) => (member?.raft ?? health?.role) === 'leader',
    );
    this.leader = leads?.ordinal;
    this.expose(false);
  }

  /** @param isChanging - Whether a new rollout starts, which outdates every pod. */
  expose(isChanging: boolean): void {
    if (!replacesUnavailable(this.set)) return;
    for (const { ordinal } of awaitingUpdate(this.subject.context, isChanging))
      this.exposed.add(ordinal);
  }

  get set(): StatefulSetFacts {
    return this.subject.context.set;
  }

  get isConsul(): boolean {
    return this.subject.view.kind === 'consul';
  }

  /** Unlike `pods`, this omits the pods that are still on their way to being ready. */
  get ready(): number[] {
    return [...this.pods.keys()].filter(
      it => this.stopped.has(it) || this.identity(it)?.pod?.ready,
    );
  }

  nameOf(ordinal: number): string {
    return `${this.set.name}-${ordinal}`;
  }

  identity(ordinal: number): IdentityView | undefined {
    return this.subject.identities.get(ordinal);
  }

  /** The edits that are lost with these replicas' pods. At most one sentence. */
  lostEdits(ordinals: readonly number[]): string[] {
    const views = ordinals.flatMap(ordinal => this.identity(ordinal) ?? []);
    const sentence = describeLostEdits(this.subject.context, views);
    return sentence ? [sentence] : [];
  }

  /**
   * Resolves a tristate. An unknown becomes the best or worst case, and `why`
   * is recorded.
   */
  assume(answer: Tristate, why: string): boolean {
    if (answer !== 'unknown') return answer === 'yes';
    this.notKnown.add(why);
    return this.hopes;
  }

  /** Adds a step with the current quorum. */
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
      ...this.#memberQuorum(),
      lost: [],
      blockers: [],
      ...step,
    });
    if (this.steps.at(-1)?.writes === 'no') this.marks.add('stopped');
  }

  #memberQuorum(): Pick<ForecastStep, 'quorum' | 'writes'> {
    const { members, subject } = this;
    if (!members) return subject.members ? { writes: 'unknown' } : {};
    return { quorum: members.quorum, writes: members.hasQuorum ? 'yes' : 'no' };
  }
}

/** Advances time until the state is stable. */
export function settle(simulation: Simulation): void {
  const { raft } = simulation;
  if (!raft) return;
  const before = quorumOf(raft).view;
  const later = advance(raft, Infinity);
  const after = quorumOf(later).view;
  simulation.raft = later;
  const isSame =
    before.voters === after.voters && before.aliveVoters === after.aliveVoters;
  if (isSame) return;
  const { voters, aliveVoters } = after;
  const returns = raft.servers.some(
    server => server.voter && server.votesAt !== undefined,
  );
  const seconds = Math.max(later.at - raft.at, 1);
  simulation.addStep(
    {
      sentence:
        aliveVoters === voters && hasQuorum(later)
          ? `${
              voters === 1
                ? 'The server is a voter.'
                : `All ${voters} servers are voters.`
            }`
          : `${aliveVoters} of ${voters} voters are alive.`,
      // The simulation advances by the upper bound of each typical duration.
      seconds: returns
        ? [...TYPICAL_DURATIONS.return]
        : [Math.ceil(seconds / 2), Math.ceil(seconds)],
    },
    [],
  );
}

/** The statement that pods do not return automatically. */
export function reportNoReturn(names: readonly string[]): string {
  const verb = pluralizeVerb(names, 'stays', 'stay');
  return `${joinNames(names)} ${verb} down until you act.`;
}

/** Records that replicas lose their data, and returns whether a running replica is known to have it too. */
export function hasOtherCopy(
  { members, pods, set, subject }: Simulation,
  emptied: readonly number[],
): boolean {
  if (members) return members.loseData(emptied) && !isDataOpaque(set);
  return (assessPatroni(subject.context)?.members ?? []).some(
    ({ slot: { ordinal }, standing }) =>
      ['primary', 'current'].includes(standing) &&
      pods.has(ordinal) &&
      !emptied.includes(ordinal),
  );
}
