import { servingElsewhere } from '../../status/replication/siblings';
import { hasQuorum, isOutsideVoter } from '../consul/raftState';
import { describeFiles, describeReactions } from '../describePods';
import { terminatePods } from '../simulation/endPods';
import { settle, Simulation } from '../simulation/Simulation';
import { startPods } from '../simulation/startPods';
import { joinNames, pluralizeVerb } from '../wording';

/** The zones of voters in other StatefulSets are unknown. */
function loseOutsideVoters(simulation: Simulation): void {
  const { raft } = simulation;
  if (
    !raft?.servers.some(isOutsideVoter) ||
    simulation.assume(
      'unknown',
      'Unknown whether the voters outside this StatefulSet run in that zone.',
    )
  )
    return;
  simulation.raft = {
    ...raft,
    servers: raft.servers.map(it =>
      isOutsideVoter(it) ? { ...it, alive: false } : it,
    ),
  };
}

/** What the app's clients get while the zone is unreachable. */
function describeService(simulation: Simulation): string {
  const { raft, members, ready, subject, set } = simulation;
  const canWrite = raft ? hasQuorum(raft) : members?.hasQuorum;
  if (canWrite === false)
    return 'Without a quorum, writes fail until the zone returns.';
  if (canWrite)
    return simulation.marks.has('stopped')
      ? 'Writes pause for an election, and then continue.'
      : 'Writes continue.';
  if (ready.length > 0)
    return `${ready.length} of ${set.replicas} replicas ${pluralizeVerb(ready, 'stays', 'stay')} ready.`;
  return servingElsewhere(subject.context) > 0
    ? 'Only the other StatefulSets behind its Service can serve.'
    : 'The app is down until the zone returns.';
}

/**
 * Kubernetes marks the pods of unreachable nodes for deletion, but replaces them
 * only when the nodes return. So the volumes survive, and the pods do not.
 *
 * @returns what happens during the outage.
 */
export function simulateZoneOutage(
  simulation: Simulation,
  nodes: ReadonlySet<string>,
): string[] {
  const { view } = simulation.subject;
  const there = view.identities.filter(
    ({ pod, place }) => pod && nodes.has(place?.node ?? ''),
  );
  if (there.length === 0) return [];
  const ordinals = there.map(it => it.ordinal);
  loseOutsideVoters(simulation);
  terminatePods(simulation, ordinals, 'lost');
  startPods(simulation, []);
  settle(simulation);
  const during = [
    `${joinNames(there.map(it => it.name))} ${pluralizeVerb(there, 'is', 'are')} unreachable.`,
    describeService(simulation),
  ];

  simulation.addStep(
    {
      sentence:
        'No pod is replaced during the outage. When the nodes return, Kubernetes recreates their pods.',
    },
    ordinals,
  );
  for (const node of nodes) simulation.returned.add(node);
  startPods(
    simulation,
    there.flatMap(it => (it.role === 'replica' ? it.ordinal : [])),
  );
  settle(simulation);
  if (view.quorum) return during;

  const hasPrimary =
    there.some(it => it.appRole?.isPrimary) && simulation.fewestReady > 0;
  return [
    ...during,
    ...describeReactions(simulation),
    hasPrimary
      ? 'A failover loses the writes that no replica has received.'
      : [],
    describeFiles(simulation),
  ].flat();
}
