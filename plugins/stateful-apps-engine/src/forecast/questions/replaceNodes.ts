import { isReturning } from '../../status/identityState';
import { isOutsideVoter } from '../consul/raftState';
import { describeFiles, describeReactions } from '../describePods';
import { mayCountOn } from '../ForecastCase';
import { mayRunReplica } from '../placement';
import {
  describeDataDoubt,
  isReadyWhenRecovered,
  keepsData,
} from '../replicaFacts';
import { blockOnDeadNode } from '../simulation/deadNodes';
import { terminatePods } from '../simulation/endPods';
import { blockDrain, budgetsOf, evictable } from '../simulation/evictions';
import { settle, Simulation } from '../simulation/Simulation';
import { startPods } from '../simulation/startPods';
import { joinNames, pluralizeVerb } from '../wording';
import { loseIdleVolumes, loseUnlocatedVolumes, podsOn } from './loss';

/** The nodes with pods of the app. A node with several may block the upgrade, so the worst case has it last. */
function inWorstOrder(
  simulation: Simulation,
  nodes: ReadonlySet<string>,
): Array<{ node: string; ordinals: number[] }> {
  const used = new Set(
    simulation.subject.view.identities.flatMap(
      it => (it.pod && it.place?.node) || [],
    ),
  );
  return [...used]
    .filter(node => nodes.has(node))
    .map(node => ({ node, ordinals: podsOn(simulation, node) }))
    .sort((a, b) => a.ordinals.length - b.ordinals.length);
}

/** Why a new pod can be ready before it has recovered. */
function whyReadyEarly(simulation: Simulation): string | undefined {
  const { set, isConsul } = simulation;
  if (!isReadyWhenRecovered(set)) {
    if (isConsul) return 'A new server is ready before it is a voter';
    return set.app.provider?.isReadyByPort
      ? 'The readiness probe only opens a port'
      : 'The pods have no readiness probe';
  }
  const isHeld =
    set.partition > 0 &&
    set.status.currentRevision !== set.status.updateRevision;
  return isHeld &&
    !simulation.assume(
      'unknown',
      'A partition keeps pods on an earlier revision, whose probes are unknown.',
    )
    ? 'The earlier revision lacks the probe'
    : undefined;
}

/**
 * Evicts each pod as early as possible, and starts it again only when a drain waits for it.
 *
 * @returns whether a node was drained before the pods of an earlier one had recovered.
 */
function drainInTurn(
  simulation: Simulation,
  nodes: ReadonlySet<string>,
): boolean {
  const { set, waiting, closed, returned, subject } = simulation;
  const isPaced = !whyReadyEarly(simulation);
  const recovered = subject.view.identities
    .filter(it => isReturning(it) && !it.pod?.ready && mayCountOn(subject, it))
    .map(it => it.ordinal);
  let down: number[] = [];
  let overlaps = false;
  const restart = () => {
    startPods(
      simulation,
      down.filter(it => simulation.identity(it)?.role === 'replica'),
    );
    settle(simulation);
    down = [];
  };

  for (const { node, ordinals } of inWorstOrder(simulation, nodes)) {
    closed.add(node);
    let left = ordinals;
    while (left.length > 0) {
      // A pod that is ready before it has recovered holds no drain.
      const unready = down.filter(it => isPaced || ordinals.includes(it));
      const evicted = evictable(
        simulation,
        left,
        [...waiting.keys(), ...unready],
        recovered,
      );
      if (evicted.length > 0) {
        overlaps ||=
          down.some(it => !ordinals.includes(it)) ||
          (!isPaced && left !== ordinals);
        terminatePods(simulation, evicted, 'deleted');
        down.push(...evicted);
        left = left.filter(it => !evicted.includes(it));
      } else if (down.length > 0) restart();
      else break;
    }
    if (left.length > 0 && !simulation.marks.has('held'))
      blockDrain(simulation, left);
    blockOnDeadNode(simulation, ordinals);
    if (left.length > 0) continue;

    closed.delete(node);
    returned.add(node);
    for (const ordinal of ordinals) {
      const view = simulation.identity(ordinal)!;
      if (keepsData(set, view, 'node') !== keepsData(set, view, 'pod'))
        simulation.withoutDisk.add(ordinal);
      if (waiting.delete(ordinal)) down.push(ordinal);
    }
    simulation.addStep({ sentence: `${node} is replaced.` }, ordinals);
  }
  if (down.length > 0) restart();
  return overlaps;
}

/** Why several replicas can be down at once, with the fix. `undefined` if a PDB limits that. */
function whyUnpaced(simulation: Simulation): string | undefined {
  const { stopped, fewestReady, steps } = simulation;
  if ([...stopped].some(it => budgetsOf(simulation, it).length === 0))
    return 'No PodDisruptionBudget makes the drains wait, so several replicas can be down at once.';
  const early = whyReadyEarly(simulation);
  if (early)
    return `${early}, so the PodDisruptionBudget allows the next eviction too early.`;
  const losesQuorum = steps.some(
    ({ quorum }) => (quorum?.aliveVoters ?? 0) < (quorum?.needed ?? 0),
  );
  return fewestReady === 0 || losesQuorum
    ? 'The PodDisruptionBudget allows too many evictions at once.'
    : undefined;
}

/**
 * A replica whose local volume is gone gets a new one before the new node exists.
 * If it has to join a replica on a node that is drained later, both are pinned
 * there: the first eviction stays Pending, and uses up the PDB.
 *
 * @returns a warning if that is possible, but not certain.
 */
function crowdReplicas(
  simulation: Simulation,
  nodes: ReadonlySet<string>,
  ordinal: number,
): string | undefined {
  const [budget] = budgetsOf(simulation, ordinal);
  if (!budget || simulation.set.separation?.rules.some(it => it.required))
    return undefined;
  const { context, view } = simulation.subject;
  const used = new Set(view.identities.map(it => it.place?.node));
  const isCertain =
    budget.disruptionsAllowed === 1 &&
    view.identities.every(it => it.pod?.ready) &&
    used.size > 1 &&
    context.inputs.nodes.every(node =>
      used.has(node.name)
        ? nodes.has(node.name)
        : !mayRunReplica(context, node),
    );
  if (!isCertain)
    return 'If its new volume lands beside another replica, the PodDisruptionBudget blocks the drain of that node.';
  const object = `PodDisruptionBudget/${budget.name}`;
  simulation.marks.add('held');
  simulation.addStep(
    {
      sentence:
        'Unless each replica gets its new volume on a new node, a drain is blocked.',
      blockers: [
        {
          reason: 'DisruptionBudget',
          object,
          sentence: `Every other node has a replica, so its new volume lands beside one, and ${object} blocks the drain of that node. Require pod anti-affinity, or delete each PVC only once the new node is ready.`,
        },
      ],
    },
    [],
  );
  return undefined;
}

/** What the app's clients get while nothing goes wrong. */
function describeService({
  subject,
  marks,
  fewestReady,
  set,
}: Simulation): string {
  if (fewestReady === 0) return 'The app is down until a new pod is ready.';
  if (!subject.view.quorum)
    return `At least ${fewestReady} of ${set.replicas} replicas ${fewestReady === 1 ? 'stays' : 'stay'} ready.`;
  return marks.has('stopped')
    ? 'Writes pause and resume automatically.'
    : 'Writes continue.';
}

/**
 * Drains and replaces nodes, as a node pool upgrade does.
 *
 * @param isOneDrain - Whether a single node is named, so that no other drain overlaps.
 * @returns the causes of the outcome.
 */
export function simulateReplacement(
  simulation: Simulation,
  nodes: ReadonlySet<string>,
  isOneDrain: boolean,
): string[] {
  const { marks, waiting, stopped, set, subject } = simulation;
  if (subject.context.inputs.nodes.every(it => nodes.has(it.name)))
    simulation.diskLoss = 'all-nodes';
  const idleLoss = loseIdleVolumes(simulation, nodes);
  const remoteLoss = loseUnlocatedVolumes(simulation, nodes);
  const unpaced = drainInTurn(simulation, nodes) && whyUnpaced(simulation);
  const local = [...simulation.withoutDisk]
    .sort((a, b) => a - b)
    .map(it => simulation.identity(it)!)
    .filter(
      it =>
        !simulation.assume(
          keepsData(set, it, simulation.diskLoss),
          describeDataDoubt(it),
        ),
    );
  // Some clusters delete the PVCs of a removed node, and nothing shows whether this one does.
  const isPending = local.some(it =>
    it.volumes.some(
      ({ claim, singleCopy }) => claim && singleCopy !== 'lost-on-move',
    ),
  );
  const withOthers =
    !isOneDrain &&
    stopped.size > 0 &&
    simulation.raft?.servers.some(isOutsideVoter) &&
    !simulation.assume(
      'unknown',
      'Unknown whether the voters outside this StatefulSet stop at the same time.',
    );
  if (unpaced || isPending || withOthers) marks.add('narrow');
  const isLost = marks.has('emptied');
  const crowding =
    isPending &&
    !isLost &&
    waiting.size === 0 &&
    crowdReplicas(simulation, nodes, local[0].ordinal);

  const isFine =
    stopped.size > 0 &&
    !(['narrow', 'held', 'emptied'] as const).some(it => marks.has(it));
  return [
    idleLoss,
    remoteLoss,
    unpaced,
    withOthers && 'Voters of other StatefulSets stop at the same time.',
    local.length > 0 &&
      `${joinNames(local.map(it => it.name))} ${pluralizeVerb(local, 'loses its local volume', 'lose their local volumes')}.`,
    isPending &&
      !isLost &&
      `A pod without its volume stays Pending until its PVC is deleted${waiting.size > 0 ? '' : ', and then resyncs'}.`,
    crowding,
    ...[...waiting.values()].slice(0, 1).map(it => it.sentence),
    ...simulation.steps
      .flatMap(it => it.blockers)
      .filter(it => ['DisruptionBudget', 'NodeLost'].includes(it.reason))
      .map(it => it.sentence),
    marks.has('hurried') &&
      !unpaced &&
      'A server may be killed before it has left Consul. Set terminationGracePeriodSeconds: 30.',
    isFine && describeService(simulation),
    ...(subject.view.quorum
      ? []
      : [
          ...(isLost ? [] : describeReactions(simulation)),
          ...(local.length > 0 ? [] : describeFiles(simulation)),
        ]),
  ].flatMap(sentence => sentence || []);
}
