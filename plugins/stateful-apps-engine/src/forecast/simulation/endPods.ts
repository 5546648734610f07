import { ForecastStep, LEAVE_SECONDS, TYPICAL_DURATIONS } from '../../common';
import { UNREADY_IS_REPLACED } from '../../status/rollout/replacement';
import { advance, leaveServers, loseServers } from '../consul/raftEvents';
import { hasQuorum } from '../consul/raftState';
import { keepsData, leavesGracefully } from '../replicaFacts';
import { joinNames, pluralizeVerb } from '../wording';
import { deadNodeBlocker } from './deadNodes';
import { Simulation } from './Simulation';

/** Whether a server's next pod keeps its data, and so its vote. */
function returns(simulation: Simulation, ordinal: number): boolean {
  const { set, replicas } = simulation;
  const view = simulation.identity(ordinal);
  return (
    ordinal < set.startOrdinal + replicas &&
    view !== undefined &&
    keepsData(set, view, 'pod') === 'yes'
  );
}

/**
 * Whether servers may be killed before they have left, which would lose quorum
 * permanently.
 */
function dependsOnLeave(
  simulation: Simulation,
  ordinals: readonly number[],
): boolean {
  const { raft, replicas, set } = simulation;
  if (!raft || replicas === 0) return false;
  return (
    set.terminationGracePeriodSeconds <= LEAVE_SECONDS &&
    hasQuorum(raft) &&
    !hasQuorum(loseServers(raft, ordinals)) &&
    !ordinals.every(ordinal => returns(simulation, ordinal))
  );
}

type How = 'lost' | 'deleted';
type TerminationReport = Pick<ForecastStep, 'sentence' | 'seconds' | 'writes'>;

const LEAVING_NOT_KNOWN =
  'Unknown whether servers leave Consul when their pods are deleted.';

/**
 * Returns whether the servers are removed from Raft. Otherwise they count as
 * failed.
 */
function leave(simulation: Simulation, ordinals: number[], how: How): boolean {
  const leaves =
    how === 'deleted' &&
    !ordinals.some(it => deadNodeBlocker(simulation, it)) &&
    simulation.assume(leavesGracefully(simulation.set), LEAVING_NOT_KNOWN);
  if (!simulation.raft) return leaves;
  if (!leaves) {
    simulation.raft = loseServers(simulation.raft, ordinals);
    return false;
  }
  const leaving = leaveServers(simulation.raft, ordinals);
  if (leaving.how === 'narrowly') simulation.marks.add('narrow');
  if (leaving.how === 'left' && dependsOnLeave(simulation, ordinals)) {
    simulation.marks.add('hurried');
  }
  simulation.raft = leaving.raft;
  return leaving.how !== 'lost';
}

function endServers(
  simulation: Simulation,
  ordinals: number[],
  how: How,
): TerminationReport {
  const names = ordinals.map(ordinal => simulation.nameOf(ordinal));
  const leads = ordinals.some(ordinal => ordinal === simulation.leader);
  if (leads) simulation.leader = undefined;
  if (leave(simulation, ordinals, how)) {
    const left = `${joinNames(names)} ${pluralizeVerb(names, 'leaves', 'leave')} Consul`;
    const them = pluralizeVerb(names, 'it', 'them');
    return {
      // Without the Raft state, it is unknown whether the removal succeeds.
      sentence: simulation.raft
        ? `${left}, and the quorum is calculated without ${them}.`
        : `${left}.`,
      seconds: [...TYPICAL_DURATIONS.leave],
    };
  }
  const sentence = `${joinNames(names)} ${pluralizeVerb(names, 'stops', 'stop')} without leaving Consul and still ${pluralizeVerb(names, 'counts', 'count')} toward the quorum size.`;
  if (leads && simulation.raft && hasQuorum(simulation.raft)) {
    return {
      sentence: `${sentence} Writes pause until a new leader is elected.`,
      seconds: [...TYPICAL_DURATIONS.elect],
      writes: 'no',
    };
  }
  return {
    sentence,
    ...(how === 'deleted' && { seconds: [...TYPICAL_DURATIONS.end] }),
  };
}

/** Whether the readiness probes fail while the app has no leader. */
function turnsUnready({ set, members, steps }: Simulation): boolean {
  const { consul, provider } = set.app;
  const needsLeader = members
    ? provider?.hasReadinessProbe && !provider.isReadyByPort
    : consul?.readyBy !== undefined;
  return Boolean(needsLeader) && steps.at(-1)?.writes === 'no';
}

/** Deletes the outdated pods that the last step has made unready. */
function replaceOutOfTurn(simulation: Simulation): void {
  const unready = [...simulation.exposed];
  if (
    unready.length === 0 ||
    !turnsUnready(simulation) ||
    simulation.assume('unknown', UNREADY_IS_REPLACED)
  )
    return;
  const names = unready.map(it => simulation.nameOf(it));
  simulation.addStep(
    {
      sentence: `Without a leader, ${joinNames(names)} ${pluralizeVerb(names, 'turns', 'turn')} unready. ${UNREADY_IS_REPLACED}`,
    },
    unready,
  );
  simulation.outOfTurn.push(...unready);
  terminatePods(simulation, unready, 'deleted');
}

/**
 * Stops pods, all at the same time.
 *
 * @param how - `lost`: abruptly; `deleted`: gracefully.
 */
export function terminatePods(
  simulation: Simulation,
  ordinals: number[],
  how: How,
): void {
  const names = ordinals.map(ordinal => simulation.nameOf(ordinal));
  const report: TerminationReport = simulation.isConsul
    ? endServers(simulation, ordinals, how)
    : {
        sentence: `${joinNames(names)} ${pluralizeVerb(names, 'stops', 'stop')}.`,
        ...(how === 'deleted' && { seconds: [...TYPICAL_DURATIONS.end] }),
      };
  for (const ordinal of ordinals) {
    simulation.pods.delete(ordinal);
    simulation.exposed.delete(ordinal);
    simulation.stopped.add(ordinal);
  }
  simulation.fewestReady = Math.min(
    simulation.fewestReady,
    simulation.ready.length,
  );
  const { isConsul, leader, members } = simulation;
  if (!isConsul && !members) simulation.marks.add('stopped');
  members?.stop(ordinals);
  if (members && leader !== undefined && ordinals.includes(leader)) {
    simulation.leader = undefined;
    simulation.marks.add('stopped');
    if (members.hasQuorum) report.sentence += ' A new leader is elected.';
  }
  simulation.addStep(report, ordinals);
  if (simulation.raft && report.seconds) {
    // Worst case: the next disruption comes as early, and recovery as late, as
    // possible.
    simulation.raft = advance(
      simulation.raft,
      simulation.raft.at + report.seconds[0],
    );
  }
  replaceOutOfTurn(simulation);
}
