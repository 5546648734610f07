import { LEAVE_SECONDS } from '../../assess/consul/LEAVE_SECONDS';
import { keepsData } from '../replicaFacts';
import { hasQuorum } from '../raft/hasQuorum';
import { loseServers } from '../raft/loseServers';
import { Simulation } from '../simulation/Simulation';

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
export function hangsOnLeave(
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
