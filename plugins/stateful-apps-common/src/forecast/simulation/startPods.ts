import { isReadReplica } from '../../assess/consul/outsideServers';
import { IdentityView } from '../../model';
import { keepsData } from '../replicaFacts';
import { describeDataLoss } from '../lostOnDisk';
import { advance } from '../consul/raftEvents';
import { hasNoData } from '../raft/hasNoData';
import { hasQuorum } from '../raft/hasQuorum';
import { quorumOf } from '../raft/quorumOf';
import { startServers } from '../raft/startServers';
import { reportNoReturn } from '../staysAway';
import { TYPICAL_DURATIONS } from '../typicalDurations';
import { simulateBootstrap } from '../course/bootstrap';
import { Simulation } from './Simulation';
import { describeStart } from '../course/describeStart';
import { placePods } from './placePods';

const [START] = TYPICAL_DURATIONS.start;

/** Whether the next pod of an identity is on another node, as far as both are known. */
function hasMoved(
  { pods }: Simulation,
  { ordinal, place }: IdentityView,
): boolean {
  const node = pods.get(ordinal);
  return Boolean(place && node && node !== place.node);
}

/** Whether new pods have the data of those before them; one that is new has nothing to keep. */
function haveData(course: Simulation, ordinals: readonly number[]): boolean {
  return ordinals.every(ordinal => {
    const identity = course.identity(ordinal);
    if (!identity) return true;
    // What is on the disk of its node does not follow it to another.
    const loses = hasMoved(course, identity) ? 'node' : 'pod';
    return course.assume(
      keepsData(course.set, identity, loses),
      `It is not known whether ${identity.name} has its data when its pod is replaced.`,
    );
  });
}

/** What new pods do not have that the ones before them had, and nobody else. */
function lostWithOldPods(
  { isConsul, raft }: Simulation,
  names: readonly string[],
  keep: boolean,
): string[] {
  if (keep) return [];
  if (!isConsul) return [describeDataLoss(names)];
  if (!raft || hasNoData(raft)) return [];
  const { aliveVoters, needed } = quorumOf(raft).view;
  // A write is acknowledged by a majority, which may have been these alone.
  return aliveVoters < needed
    ? ['Writes that had reached the lost servers only, if there were any.']
    : [];
}

/** Whether pods are ready though no leader comes; else those that wait for them wait for ever. */
function becomeReady({ raft, set }: Simulation): boolean {
  const needsLeader = set.app.consul?.readyBy !== undefined;
  return !needsLeader || !raft || hasQuorum(advance(raft, Infinity));
}

/** Tells of those that find no place, or whose turn has not come. */
function reportWaiting(course: Simulation, ordinals: number[]): void {
  if (ordinals.length === 0) return;
  const names = ordinals.map(ordinal => course.nameOf(ordinal));
  course.addStep(
    {
      sentence: reportNoReturn(names),
      blockers: ordinals.flatMap(each => course.waiting.get(each) ?? []),
    },
    ordinals,
  );
}

/** The StatefulSet makes pods, the lowest ordinal first, as far as they find places. @internal */
export function startPods(
  course: Simulation,
  ordinals: readonly number[],
): void {
  const sorted = [...ordinals].sort((a, b) => a - b);
  const isOrdered = course.set.podManagementPolicy === 'OrderedReady';
  // One that does not get ready is the last one that is made.
  const turns =
    isOrdered && course.set.app.consul?.readyBy
      ? sorted.map(ordinal => [ordinal])
      : [sorted];
  for (const turn of turns) startTogether(course, turn);
}

function startTogether(course: Simulation, sorted: readonly number[]): void {
  const started = placePods(course, sorted);
  if (started.length > 0) {
    const keep = haveData(course, started);
    const names = started.map(ordinal => course.nameOf(ordinal));
    const voting = started.filter(
      it => !isReadReplica(course.subject.context, it),
    );
    if (course.raft) course.raft = startServers(course.raft, voting, keep);
    if (!keep && !course.isConsul) course.marks.add('emptied');
    course.addStep(
      {
        sentence: describeStart(course, started, keep),
        seconds: [...TYPICAL_DURATIONS.start],
        lost: lostWithOldPods(course, names, keep),
      },
      started,
    );
    if (course.raft) {
      course.raft = advance(course.raft, course.raft.at + START);
      if (!keep && hasNoData(course.raft)) simulateBootstrap(course);
      if (!becomeReady(course)) {
        for (const ordinal of started) course.pods.delete(ordinal);
      }
    }
  }
  reportWaiting(
    course,
    sorted.filter(ordinal => !started.includes(ordinal)),
  );
}
