import { FailureMode, ForecastBlocker, ForecastOutcome } from '../model';
import { hasQuorum, quorumOf } from './consul/raftState';
import { Simulation } from './simulation/Simulation';

/** Whether the app ends with less than it had: pods, or losses that it bears. */
function endsWithLess({
  raft,
  waiting,
  replicas,
  subject,
}: Simulation): boolean {
  const { quorum, set } = subject.view;
  const bore = quorum?.canLose ?? 0;
  const bears = raft && (quorumOf(raft).view.canLose ?? 0);
  return (
    waiting.size > 0 ||
    replicas < set.replicas ||
    (bears !== undefined && bears < bore)
  );
}

/** How it would go; the worst that holds is said. @internal */
export function classifyOutcome(course: Simulation): ForecastOutcome {
  const { marks, raft, replicas, steps, subject } = course;
  if (steps.length === 0) return 'unaffected';
  if (marks.has('emptied')) return 'data-lost';
  if (course.isConsul && replicas + subject.outside.length > 0) {
    if (!raft) return 'unknown';
    if (quorumOf(raft).lost) return 'quorum-lost';
    if (!hasQuorum(raft)) return 'unknown';
  }
  // Of other apps nothing is known but their pods and volumes.
  if (subject.view.kind === 'other') return 'unknown';
  if (marks.has('held')) return 'blocked';
  if (marks.has('narrow') || marks.has('hurried')) return 'at-risk';
  if (endsWithLess(course)) return 'reduced';
  return marks.has('stopped') ? 'interrupted' : 'continues';
}

const WAITING: Partial<Record<ForecastBlocker['reason'], FailureMode>> = {
  AntiAffinity: 'PendingByAntiAffinity',
  NoNode: 'Unschedulable',
  // Its pod is deleted some minutes later, and nobody can say that it ended.
  NodeLost: 'TerminatingStuck',
  PinnedVolume: 'VolumeUnavailable',
};

/** The verdict that the assessment would then give; `undefined` where it hangs on more than is forecast. @internal */
export function predictVerdict(
  { isConsul, replicas, waiting, pods, set }: Simulation,
  outcome: ForecastOutcome,
): FailureMode | undefined {
  switch (outcome) {
    case 'continues':
    case 'interrupted':
      return 'Healthy';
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
