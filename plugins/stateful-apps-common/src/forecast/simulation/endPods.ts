import { LEAVE_SECONDS } from '../../assess/consul/leave';
import { ForecastStep } from '../../model';
import { advance, leaveServers, loseServers } from '../consul/raftEvents';
import { hasQuorum } from '../consul/raftState';
import { keepsData, leavesGracefully } from '../replicaFacts';
import { TYPICAL_DURATIONS } from '../typicalDurations';
import { joinNames, pluralizeVerb } from '../wording';
import { Simulation } from './Simulation';

/** Whether the next pod of a server has its data, and with them its vote. */
function returns(course: Simulation, ordinal: number): boolean {
  const { set, replicas } = course;
  const view = course.identity(ordinal);
  return (
    ordinal < set.startOrdinal + replicas &&
    view !== undefined &&
    keepsData(set, view, 'pod') === 'yes'
  );
}

/**
 * Whether servers that leave may be killed before they have left, and the
 * quorum would be lost for good with them.
 *
 * @internal
 */
function hangsOnLeave(
  course: Simulation,
  ordinals: readonly number[],
): boolean {
  const { raft, replicas, set } = course;
  if (!raft || replicas === 0) return false;
  return (
    set.terminationGracePeriodSeconds <= LEAVE_SECONDS &&
    hasQuorum(raft) &&
    !hasQuorum(loseServers(raft, ordinals)) &&
    !ordinals.every(ordinal => returns(course, ordinal))
  );
}

type How = 'lost' | 'deleted';
type TerminationReport = Pick<ForecastStep, 'sentence' | 'seconds' | 'writes'>;

const LEAVING_NOT_KNOWN =
  'It is not known whether servers leave Consul when their pods are deleted.';

/** Whether the others take the servers out of raft; else they are lost to it. */
function leave(course: Simulation, ordinals: number[], how: How): boolean {
  const leaves =
    how === 'deleted' &&
    course.assume(leavesGracefully(course.set), LEAVING_NOT_KNOWN);
  if (!course.raft) return leaves;
  if (!leaves) {
    course.raft = loseServers(course.raft, ordinals);
    return false;
  }
  const leaving = leaveServers(course.raft, ordinals);
  if (leaving.how === 'narrowly') course.marks.add('narrow');
  if (leaving.how === 'left' && hangsOnLeave(course, ordinals)) {
    course.marks.add('hurried');
  }
  course.raft = leaving.raft;
  return leaving.how !== 'lost';
}

function endServers(
  course: Simulation,
  ordinals: number[],
  how: How,
): TerminationReport {
  const names = ordinals.map(ordinal => course.nameOf(ordinal));
  const leads = ordinals.some(ordinal => ordinal === course.leader);
  if (leads) course.leader = undefined;
  if (leave(course, ordinals, how)) {
    const left = `${joinNames(names)} ${pluralizeVerb(
      names,
      'leaves',
      'leave',
    )} Consul`;
    const them = pluralizeVerb(names, 'it', 'them');
    return {
      // Of a raft that is not known nobody can tell whether it lets them go.
      sentence: course.raft
        ? `${left}, and the quorum is counted without ${them}.`
        : `${left}.`,
      seconds: [...TYPICAL_DURATIONS.leave],
    };
  }
  const sentence = `${joinNames(names)} ${pluralizeVerb(
    names,
    'ends',
    'end',
  )} without leaving Consul, and still ${pluralizeVerb(
    names,
    'counts',
    'count',
  )} for the quorum.`;
  if (leads && course.raft && hasQuorum(course.raft)) {
    return {
      sentence: `${sentence} Writes wait until the others have a new leader.`,
      seconds: [...TYPICAL_DURATIONS.elect],
      writes: 'no',
    };
  }
  return {
    sentence,
    ...(how === 'deleted' && { seconds: [...TYPICAL_DURATIONS.end] }),
  };
}

/**
 * Pods end, all at the same time.
 *
 * @param how - `lost`: at once; `deleted`: as they are told to.
 * @internal
 */
export function terminatePods(
  course: Simulation,
  ordinals: number[],
  how: How,
): void {
  const names = ordinals.map(ordinal => course.nameOf(ordinal));
  const told: TerminationReport = course.isConsul
    ? endServers(course, ordinals, how)
    : {
        sentence: `${joinNames(names)} ${pluralizeVerb(names, 'ends', 'end')}.`,
        ...(how === 'deleted' && { seconds: [...TYPICAL_DURATIONS.end] }),
      };
  for (const ordinal of ordinals) course.pods.delete(ordinal);
  if (!course.isConsul) course.marks.add('stopped');
  course.addStep(told, ordinals);
  if (course.raft && told.seconds) {
    // What follows comes as soon as it can; what heals takes as long as it may.
    course.raft = advance(course.raft, course.raft.at + told.seconds[0]);
  }
}
