import {
  FailureMode,
  ForecastBlocker,
  ForecastHarm,
  ForecastImpact,
  ForecastOutcome,
  impactOf,
} from '../common';
import { servingElsewhere } from '../status/replication/siblings';
import { isOpaque } from '../status/workload';
import { hasQuorum, quorumOf } from './consul/raftState';
import {
  describeInterruption,
  doubtfulOutcome,
  staysDown,
} from './describePods';
import { mayStopData } from './memberData';
import { Simulation } from './simulation/Simulation';

/** Whether the app ends up with fewer pods or a lower failure tolerance. */
function endsWithLess({
  raft,
  members,
  waiting,
  replicas,
  subject,
}: Simulation): boolean {
  const { quorum, set } = subject.view;
  const toleranceBefore = quorum?.canLose ?? 0;
  const toleranceAfter = raft
    ? (quorumOf(raft).view.canLose ?? 0)
    : members?.quorum.canLose;
  return (
    waiting.size > 0 ||
    replicas < set.replicas ||
    (toleranceAfter !== undefined && toleranceAfter < toleranceBefore)
  );
}

/** The worst outcome that applies. */
export function classifyOutcome(simulation: Simulation): ForecastOutcome {
  const { marks, members, raft, replicas, steps, subject } = simulation;
  if (steps.length === 0) return 'unaffected';
  if (marks.has('emptied')) return 'data-lost';
  if (simulation.isConsul && replicas + subject.outside.length > 0) {
    if (!raft) return 'unknown';
    if (quorumOf(raft).lost) return 'quorum-lost';
    if (!hasQuorum(raft)) return 'unknown';
  }
  if (subject.members && (!members || marks.has('grown'))) return 'unknown';
  if (members && !members.hasQuorum && replicas > 0) return 'quorum-lost';
  if (marks.has('held')) return 'blocked';
  return doubtfulOutcome(simulation) ?? outcomeOfSteps(simulation);
}

/** The outcome of the steps that do happen, apart from any loss of data or quorum. */
function outcomeOfSteps(simulation: Simulation): ForecastOutcome {
  const { marks } = simulation;
  if (marks.has('narrow') || marks.has('hurried')) return 'at-risk';
  if (endsWithLess(simulation)) return 'reduced';
  return marks.has('stopped') || mayStopData(simulation)
    ? 'interrupted'
    : 'continues';
}

/** The harm that happens even if the change is then blocked, or its result unknown. */
function knownHarm(
  simulation: Simulation,
  outcome: ForecastOutcome,
): ForecastHarm {
  const { marks, stopped, waiting, ready, subject } = simulation;
  if (outcome === 'unaffected') return 'none';
  if (outcome === 'data-lost' || outcome === 'quorum-lost') return outcome;
  if (staysDown(simulation)) return 'down';
  if (doubtfulOutcome(simulation) === 'at-risk') return 'at-risk';
  // The eviction that the PDB allows may go to this app.
  if (marks.has('contested'))
    return ready.length > 1 || servingElsewhere(subject.context) > 0
      ? 'reduced-capacity'
      : 'at-risk';
  if (marks.has('held') && stopped.size + waiting.size === 0) return 'none';
  const ofSteps = outcomeOfSteps(simulation);
  const service =
    ofSteps === 'interrupted' ? describeInterruption(simulation) : {};
  if (service.staysAvailable) return 'others-serve';
  return service.mayStayAvailable ? 'some-pods-stop' : impactOf(ofSteps).harm;
}

/** Marks an impact as unknown, which withdraws a promise of service. */
export function asUnknown(impact: ForecastImpact): ForecastImpact {
  const isPromise = ['stays-available', 'others-serve'].includes(impact.harm);
  return { ...impact, ...(isPromise && { harm: 'none' }), isUnknown: true };
}

/** Unlike the outcome, this has the harm beside what is blocked or unknown. */
export function classifyImpact(
  simulation: Simulation,
  outcome: ForecastOutcome,
): ForecastImpact {
  const impact: ForecastImpact = {
    harm: knownHarm(simulation, outcome),
    ...(simulation.marks.has('held') && { isBlocked: true }),
  };
  const isUnknown =
    outcome === 'unknown' ||
    (outcome === 'blocked' && doubtfulOutcome(simulation) === 'unknown');
  return isUnknown ? asUnknown(impact) : impact;
}

const WAITING: Partial<Record<ForecastBlocker['reason'], FailureMode>> = {
  AntiAffinity: 'PendingByAntiAffinity',
  NoNode: 'Unschedulable',
  // The pod is deleted a few minutes later, but no kubelet confirms that it
  // stopped.
  NodeLost: 'TerminatingStuck',
  PinnedVolume: 'VolumeUnavailable',
};

/**
 * The reason code that the assessment would report afterwards; `undefined` if
 * the forecast does not determine it.
 */
export function predictVerdict(
  { isConsul, members, replicas, waiting, pods, set }: Simulation,
  outcome: ForecastOutcome,
): FailureMode | undefined {
  if (members && replicas > 0) {
    if (outcome === 'quorum-lost') return 'QuorumAway';
    const { aliveVoters, voters } = members.quorum;
    if (aliveVoters !== voters && waiting.size === 0) return undefined;
  }
  switch (outcome) {
    case 'continues':
    case 'interrupted':
      return isOpaque(set) ? undefined : 'Healthy';
    case 'reduced': {
      if (replicas === 0) return 'ScaledToZero';
      const [blocker] = waiting.values();
      return blocker ? WAITING[blocker.reason] : 'Healthy';
    }
    case 'quorum-lost':
      return 'QuorumLost';
    case 'data-lost': {
      const expected = set.app.bootstrapExpect ?? replicas;
      return isConsul && pods.size >= expected && replicas > 0
        ? 'RecreatedEmpty'
        : undefined;
    }
    default:
      return undefined;
  }
}
