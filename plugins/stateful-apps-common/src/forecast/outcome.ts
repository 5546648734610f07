import { ForecastOutcome } from '../model';
import { Simulation } from './simulation/Simulation';
import { hasQuorum } from './raft/hasQuorum';
import { quorumOf } from './raft/quorumOf';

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
