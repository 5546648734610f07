import { isReadReplica } from '../../assess/consul/outsideServers';
import { IdentityView } from '../../model';
import { advance, startServers } from '../consul/raftEvents';
import { hasNoData, hasQuorum, quorumOf } from '../consul/raftState';
import { keepsData } from '../replicaFacts';
import { TYPICAL_DURATIONS } from '../typicalDurations';
import { describeDataLoss, joinNames, pluralizeVerb } from '../wording';
import { placePods } from './placePods';
import { reportNoReturn, Simulation } from './Simulation';

/**
 * No server with data is left, and none returns: empty ones that are as many as
 * they wait for start anew, as if nothing had ever been.
 *
 * @internal
 */
function simulateBootstrap(course: Simulation): void {
  const { replicas, app } = course.set;
  const expected = app.bootstrapExpect ?? replicas;
  const ordinals = [...course.pods.keys()].sort((a, b) => a - b);
  const lost = ['All that Consul held: keys, services, sessions, tokens.'];
  course.marks.add('emptied');
  if (ordinals.length < expected) {
    const sentence = `No server has data. They wait until there are ${expected}, and then form an empty cluster.`;
    course.addStep({ sentence, lost }, ordinals);
    return;
  }
  course.raft = {
    at: 0,
    minQuorum: 0,
    ...course.raft,
    led: true,
    servers: ordinals.map(ordinal => ({ ordinal, voter: true, alive: true })),
  };
  const sentence =
    'No server has data. They form a new, empty cluster, which looks healthy.';
  course.addStep(
    { sentence, seconds: [...TYPICAL_DURATIONS.bootstrap], lost },
    ordinals,
  );
}

/** Claims that are there before the pod is, from a time when there were more. */
function leftClaims({ set, subject }: Simulation, names: readonly string[]) {
  return names.flatMap(name =>
    set.claimTemplates
      .map(template => `${template.name}-${name}`)
      .filter(claim => subject.context.claims.has(claim)),
  );
}

function describeNew(course: Simulation, names: readonly string[]): string {
  const { raft } = course;
  const joins =
    raft && hasQuorum(raft)
      ? ` and ${pluralizeVerb(names, 'joins', 'join')}`
      : '';
  const made = `${joinNames(names)} ${pluralizeVerb(
    names,
    'is',
    'are',
  )} made${joins}.`;
  const claims = leftClaims(course, names);
  return claims.length > 0
    ? `${made} What is still on ${joinNames(claims)} is used again.`
    : made;
}

/** How pods come, and with what. @internal */
function describeStart(
  course: Simulation,
  ordinals: readonly number[],
  keep: boolean,
): string {
  const { isConsul, raft } = course;
  const names = ordinals.map(ordinal => course.nameOf(ordinal));
  if (ordinals.every(ordinal => !course.identity(ordinal))) {
    return describeNew(course, names);
  }
  const come = `${joinNames(names)} ${pluralizeVerb(
    names,
    'comes',
    'come',
  )} back`;
  const their = pluralizeVerb(names, 'its', 'their');
  if (keep) return `${come} with ${their} data.`;
  if (!isConsul) return `${come} without ${their} data.`;
  if (!raft) return `${come} empty.`;
  return hasQuorum(raft)
    ? `${come} empty, and ${pluralizeVerb(
        names,
        'copies',
        'copy',
      )} the data from the others.`
    : `${come} empty. Without a leader nobody takes ${pluralizeVerb(
        names,
        'it',
        'them',
      )} in.`;
}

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
