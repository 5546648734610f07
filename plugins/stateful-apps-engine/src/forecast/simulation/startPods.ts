import {
  ANNOTATION_LEAVES_ON_STOP,
  IdentityView,
  TYPICAL_DURATIONS,
} from '../../common';
import { isReadReplica } from '../../status/consul/outsideServers';
import { identityAt } from '../../status/contextQueries';
import { mayReplicate } from '../../status/replication/description';
import { servingElsewhere } from '../../status/replication/siblings';
import { areVolumesTheData } from '../../status/volumes/volumeViews';
import { isDataOpaque } from '../../status/workload';
import { advance, startServers } from '../consul/raftEvents';
import { hasNoData, hasQuorum, quorumOf } from '../consul/raftState';
import { describeDataDoubt, keepsData } from '../replicaFacts';
import { describeDataLoss, joinNames, pluralizeVerb } from '../wording';
import { placePods } from './placePods';
import { hasOtherCopy, reportNoReturn, Simulation } from './Simulation';

/**
 * No server with data is left or returning. Once `bootstrap-expect` empty
 * servers run, they form a new cluster.
 */
function simulateBootstrap(simulation: Simulation): void {
  const { replicas, app } = simulation.set;
  const expected = app.bootstrapExpect ?? replicas;
  const ordinals = [...simulation.pods.keys()].sort((a, b) => a - b);
  const lost = ['All Consul data: keys, services, sessions and tokens.'];
  simulation.marks.add('emptied');
  if (ordinals.length < expected) {
    const sentence = `No server has data. Once ${expected} are running, they form an empty cluster.`;
    simulation.addStep({ sentence, lost }, ordinals);
    return;
  }
  simulation.raft = {
    at: 0,
    minQuorum: 0,
    ...simulation.raft,
    led: true,
    servers: ordinals.map(ordinal => ({ ordinal, voter: true, alive: true })),
  };
  const sentence =
    'No server has data. They form a new, empty cluster, which looks healthy.';
  simulation.addStep(
    { sentence, seconds: [...TYPICAL_DURATIONS.bootstrap], lost },
    ordinals,
  );
}

/** PVCs that an earlier scale-down left behind. */
function leftClaims({ set, subject }: Simulation, names: readonly string[]) {
  return names.flatMap(name =>
    set.claimTemplates
      .map(template => `${template.name}-${name}`)
      .filter(claim => subject.context.claims.has(claim)),
  );
}

function describeNew(simulation: Simulation, names: readonly string[]): string {
  const { raft } = simulation;
  const joins =
    raft && hasQuorum(raft)
      ? ` and ${pluralizeVerb(names, 'joins', 'join')}`
      : '';
  const made = `${joinNames(names)} ${pluralizeVerb(names, 'is', 'are')} created${joins}.`;
  const claims = leftClaims(simulation, names);
  return claims.length > 0
    ? `${made} The existing data on ${joinNames(claims)} is reused.`
    : made;
}

/** Describes how pods start, and with what data. */
function describeStart(
  simulation: Simulation,
  ordinals: readonly number[],
  keep: boolean,
): string {
  const { isConsul, raft } = simulation;
  const names = ordinals.map(ordinal => simulation.nameOf(ordinal));
  if (ordinals.every(ordinal => !simulation.identity(ordinal))) {
    return describeNew(simulation, names);
  }
  const come = `${joinNames(names)} ${pluralizeVerb(names, 'comes', 'come')} back`;
  const their = pluralizeVerb(names, 'its', 'their');
  if (keep && simulation.lostEdits(ordinals).length > 0) {
    return `${come} with ${their} original pages.`;
  }
  const { volumes = [] } = simulation.identity(ordinals[0]) ?? {};
  if (keep && !volumes.some(it => it.holdsData)) return `${come}.`;
  const { context } = simulation.subject;
  const isKnown = areVolumesTheData(context, identityAt(context, ordinals[0]));
  if (keep && (!isKnown || volumes.some(it => it.content === 'maybe-data')))
    return `${come} with ${their} persistent volumes.`;
  if (keep) return `${come} with ${their} data.`;
  if (!isConsul) return `${come} without ${their} data.`;
  if (!raft) return `${come} empty.`;
  return hasQuorum(raft)
    ? `${come} empty and ${pluralizeVerb(names, 'resyncs', 'resync')} from the other servers.`
    : `${come} empty. Without a leader, ${pluralizeVerb(names, 'it', 'they')} cannot join.`;
}

const [START] = TYPICAL_DURATIONS.start;

/** Whether a replica's next pod is known to be on another node. */
function hasMoved(
  { pods }: Simulation,
  { ordinal, place }: IdentityView,
): boolean {
  const node = pods.get(ordinal);
  return Boolean(place && node && node !== place.node);
}

/** The replicas whose new pods lack their predecessors' data. An added replica has none to lose. */
function withoutData(
  simulation: Simulation,
  ordinals: readonly number[],
): number[] {
  return ordinals.filter(ordinal => {
    const identity = simulation.identity(ordinal);
    if (!identity) return false;
    // Data on a node's disk does not follow the pod to another node.
    const moved = hasMoved(simulation, identity) ? 'place' : 'pod';
    const loses = simulation.withoutDisk.has(ordinal)
      ? simulation.diskLoss
      : moved;
    return !simulation.assume(
      keepsData(simulation.set, identity, loses),
      describeDataDoubt(identity),
    );
  });
}

/** Records that replicas lose their data, and describes what only they had. */
function loseData(
  simulation: Simulation,
  emptied: readonly number[],
): string[] {
  const { isConsul, raft } = simulation;
  if (emptied.length === 0) return [];
  if (!isConsul) {
    if (!hasOtherCopy(simulation, emptied)) simulation.marks.add('emptied');
    const { context } = simulation.subject;
    const mayBeCopied =
      isDataOpaque(context.set) &&
      mayReplicate(context) &&
      simulation.fewestReady + servingElsewhere(context) > 0;
    return [
      describeDataLoss(
        emptied.map(it => simulation.nameOf(it)),
        mayBeCopied,
      ),
    ];
  }
  if (!raft || hasNoData(raft)) return [];
  const { aliveVoters, needed } = quorumOf(raft).view;
  // A majority acknowledges a write, and the lost servers alone may have been
  // that majority.
  return aliveVoters < needed
    ? ['Any writes that reached only the lost servers.']
    : [];
}

/**
 * Whether the pods become ready. If readiness needs a leader and none is
 * elected, they never do.
 */
function becomeReady({ raft, set }: Simulation): boolean {
  const { readyBy, waitsForVote } = set.app.consul ?? {};
  const needsLeader = readyBy !== undefined || waitsForVote === 'always';
  return !needsLeader || !raft || hasQuorum(advance(raft, Infinity));
}

/**
 * Returns started members to the quorum of an app that has a provider. Unless a
 * member has its data and is still listed, it is unknown whether it rejoins.
 */
function rejoinMembers(
  simulation: Simulation,
  ordinals: readonly number[],
  keep: boolean,
): void {
  const { members, set } = simulation;
  if (!members) return;
  const isAdded = ordinals.some(ordinal => !simulation.identity(ordinal));
  if (isAdded) simulation.marks.add('grown');
  const { addCommand, leavesOnStop } = set.app.provider ?? {};
  // A member that is built to keep its volume does not add itself again.
  const stranded = ordinals.filter(it => simulation.withoutDisk.has(it));
  if (!keep && stranded.length > 0 && addCommand && !leavesOnStop) {
    for (const ordinal of stranded) {
      const name = simulation.nameOf(ordinal);
      simulation.pods.delete(ordinal);
      simulation.waiting.set(ordinal, {
        reason: 'NotReady',
        object: `Pod/${name}`,
        sentence: `${name} cannot rejoin without its data until you remove the member and add it again.`,
      });
    }
    members.rejoin(ordinals.filter(it => !stranded.includes(it)));
    return;
  }
  const doubt =
    (!keep && 'Unknown whether a member rejoins if it has lost its data.') ||
    (set.app.provider?.leavesOnStop &&
      `Unknown whether a member rejoins: its StatefulSet suggests that it leaves the cluster when its pod stops. If it stays a member, set the annotation ${ANNOTATION_LEAVES_ON_STOP} to "false".`);
  if (doubt && ordinals.some(ordinal => members.wasHealthy(ordinal))) {
    members.isInDoubt = true;
    // Only a leader can resync an empty member.
    const canJoin = keep || members.hasQuorum;
    if (!simulation.assume('unknown', doubt) || !canJoin) return;
  }
  members.rejoin(ordinals);
}

/** Whether a member's readiness probe may wait for a quorum that needs the later pods. */
function mayBlockOrder({ members, set }: Simulation): boolean {
  return (
    set.podManagementPolicy === 'OrderedReady' &&
    set.app.provider?.hasReadinessProbe === true &&
    members?.hasQuorum === false
  );
}

/** Whether a stopped Consul voter has its data on a volume. */
function hasStoredCopy(simulation: Simulation): boolean {
  const voters = (simulation.raft?.servers ?? []).flatMap(it =>
    it.voter ? (it.ordinal ?? []) : [],
  );
  return withoutData(simulation, voters).length < voters.length;
}

/**
 * Reports the pods that cannot be scheduled or wait for a lower ordinal. What
 * their predecessors kept in the pod is lost whether or not they ever start.
 */
function reportWaiting(simulation: Simulation, ordinals: number[]): void {
  if (ordinals.length === 0) return;
  const { marks, raft, stopped } = simulation;
  const nameOf = (ordinal: number): string => simulation.nameOf(ordinal);
  // A pod that was never scheduled has no files.
  const ended = ordinals.filter(
    it => stopped.has(it) && simulation.identity(it)?.place,
  );
  const emptied = withoutData(simulation, ended);
  simulation.addStep(
    {
      sentence: reportNoReturn(ordinals.map(nameOf)),
      lost: [...loseData(simulation, emptied), ...simulation.lostEdits(ended)],
      blockers: ordinals.flatMap(each => simulation.waiting.get(each) ?? []),
    },
    ordinals,
  );
  if (emptied.length === 0 || marks.has('emptied')) return;
  if (raft && hasNoData(raft) && !hasStoredCopy(simulation))
    simulateBootstrap(simulation);
}

/** Creates the pods that can be scheduled, lowest ordinal first, and those that a rollout deleted meanwhile. */
export function startPods(
  simulation: Simulation,
  ordinals: readonly number[],
): void {
  const due = new Set([...ordinals, ...simulation.outOfTurn.splice(0)]);
  const sorted = [...due].sort((a, b) => a - b);
  const isOrdered = simulation.set.podManagementPolicy === 'OrderedReady';
  // No pod is created after one that does not become ready.
  const turns =
    (isOrdered && simulation.set.app.consul?.readyBy) ||
    mayBlockOrder(simulation)
      ? sorted.map(ordinal => [ordinal])
      : [sorted];
  for (const turn of turns) startTogether(simulation, turn);
}

function startTogether(
  simulation: Simulation,
  sorted: readonly number[],
): void {
  const started = placePods(simulation, sorted);
  if (started.length > 0) {
    const emptied = withoutData(simulation, started);
    const keep = emptied.length === 0;
    const voting = started.filter(
      it => !isReadReplica(simulation.subject.context, it),
    );
    if (simulation.raft)
      simulation.raft = startServers(simulation.raft, voting, keep);
    const lost = loseData(simulation, emptied);
    rejoinMembers(simulation, started, keep);
    const why = 'Unknown whether a member becomes ready without a quorum.';
    if (mayBlockOrder(simulation) && !simulation.assume('unknown', why)) {
      for (const ordinal of started) simulation.pods.delete(ordinal);
    }
    simulation.addStep(
      {
        sentence: [started.filter(it => !emptied.includes(it)), emptied]
          .filter(group => group.length > 0)
          .map(group => describeStart(simulation, group, group !== emptied))
          .join(' '),
        seconds: [...TYPICAL_DURATIONS.start],
        lost: [...lost, ...simulation.lostEdits(started)],
      },
      started,
    );
    if (simulation.raft) {
      simulation.raft = advance(simulation.raft, simulation.raft.at + START);
      if (!keep && hasNoData(simulation.raft)) simulateBootstrap(simulation);
      if (!becomeReady(simulation)) {
        for (const ordinal of started) simulation.pods.delete(ordinal);
      }
    }
  }
  reportWaiting(
    simulation,
    sorted.filter(ordinal => !started.includes(ordinal)),
  );
}
