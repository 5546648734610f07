import { ForecastBlocker } from '../../common';
import {
  describeReplacedTogether,
  getsNewestTemplate,
  replacedTogether,
} from '../../status/rollout/replacement';
import {
  fewestDuringRollout,
  updatesAtOnce,
} from '../../status/rollout/rollout';
import { isUnpaced } from '../../status/workload';
import { advance } from '../consul/raftEvents';
import { findPlacement } from '../placement';
import { isReadyWhenRecovered } from '../replicaFacts';
import { deadNodeBlocker } from '../simulation/deadNodes';
import { terminatePods } from '../simulation/endPods';
import { templateBlocker } from '../simulation/placePods';
import { settle, Simulation } from '../simulation/Simulation';
import { startPods } from '../simulation/startPods';
import { joinNames } from '../wording';

/** With `OrderedReady` nothing is removed or updated while a pod is not ready. */
export function blockedByUnreadyPod(
  simulation: Simulation,
  replicas: number,
): ForecastBlocker | undefined {
  const { set } = simulation;
  if (set.podManagementPolicy !== 'OrderedReady') return undefined;
  const end = set.startOrdinal + replicas;
  for (let ordinal = set.startOrdinal; ordinal < end; ordinal += 1) {
    if (simulation.pods.has(ordinal)) continue;
    return {
      reason: 'OrderedReady',
      object: `StatefulSet/${set.name}`,
      sentence: `${simulation.nameOf(ordinal)} must be ready first (OrderedReady).`,
    };
  }
  return undefined;
}

function hold(
  simulation: Simulation,
  ordinals: number[],
  blocker: Omit<ForecastBlocker, 'object'>,
): void {
  if (ordinals.length === 0) return;
  const names = joinNames(ordinals.map(ordinal => simulation.nameOf(ordinal)));
  const object = `StatefulSet/${simulation.set.name}`;
  simulation.marks.add('held');
  simulation.addStep(
    {
      sentence: `The rollout does not reach ${names} yet.`,
      blockers: [{ object, ...blocker }],
    },
    ordinals,
  );
}

function notReady({ set }: Simulation, ordinal: number): ForecastBlocker {
  const name = `${set.name}-${ordinal}`;
  return {
    reason: 'NotReady',
    object: `Pod/${name}`,
    sentence: set.app.consul
      ? `${name} is ready only when there is a leader (${
          set.app.consul.readyBy
            ? `its readiness probe: ${set.app.consul.readyBy}`
            : 'its startup probe'
        }).`
      : `${name} may not become ready without a quorum.`,
  };
}

/**
 * Replaces `maxUnavailable` servers at a time. The rollout continues once a pod
 * is ready, even if it is not yet a voter (consul-k8s#1929).
 */
function replaceServers(
  simulation: Simulation,
  ordinals: readonly number[],
): void {
  const atOnce = updatesAtOnce(simulation.set);
  simulation.remedy = `With ${atOnce > 1 ? 'maxUnavailable: 1 and ' : ''}minReadySeconds: 30, each server becomes a voter before the next is replaced.`;
  simulation.expose(true);
  let left = [...ordinals];
  const together = replacedTogether(simulation.subject.context);
  let first =
    together.length === 0 ||
    simulation.assume(
      'unknown',
      describeReplacedTogether(simulation.set, together),
    )
      ? undefined
      : together.map(it => it.ordinal);
  while (left.length > 0) {
    const turn = first ?? left.slice(0, atOnce);
    first = undefined;
    terminatePods(simulation, turn, 'deleted');
    const batch = [...turn, ...simulation.outOfTurn];
    left = left.filter(ordinal => !batch.includes(ordinal));
    startPods(simulation, batch);
    const stuck = batch.findLast(
      it => simulation.waiting.has(it) || !simulation.pods.has(it),
    );
    if (stuck !== undefined) {
      const blocker =
        simulation.waiting.get(stuck) ?? notReady(simulation, stuck);
      hold(simulation, left, blocker);
      return;
    }
    if (simulation.raft && isReadyWhenRecovered(simulation.set)) {
      simulation.raft = advance(simulation.raft, Infinity);
    } else if (simulation.raft) {
      const { at } = simulation.raft;
      simulation.raft = advance(
        simulation.raft,
        at + simulation.set.minReadySeconds,
      );
    }
  }
}

/** Without a known quorum, one step covers all pods up to the first that does not return. */
function replacePods(simulation: Simulation, ordinals: number[]): void {
  const { set, pods, subject, ready } = simulation;
  const atOnce = updatesAtOnce(set);
  const together = replacedTogether(subject.context);
  const isEarly = (ordinal: number) =>
    together.some(it => it.ordinal === ordinal);
  const stuck = ordinals.findIndex(
    it =>
      deadNodeBlocker(simulation, it) ||
      templateBlocker(simulation, it) ||
      findPlacement(subject.context, it, simulation).found === 'no',
  );
  const reached = ordinals.filter(
    (it, index) => stuck < 0 || index < stuck + atOnce || isEarly(it),
  );
  const names = joinNames(reached.map(ordinal => simulation.nameOf(ordinal)));
  const pace =
    (set.unknownStrategy &&
      `possibly all at once (update strategy ${set.unknownStrategy})`) ||
    (together.length > atOnce && `possibly ${together.length} at a time`) ||
    (atOnce > 1 ? `${atOnce} at a time (maxUnavailable)` : 'one at a time');
  const sentences = [
    reached.length > 1
      ? `${names} are replaced, ${pace}.`
      : `${names} is replaced.`,
  ];
  if (together.length > 0)
    sentences.push(describeReplacedTogether(set, together));
  simulation.marks.add('stopped');
  if (isUnpaced(set) && reached.length > 1) simulation.marks.add('narrow');
  simulation.fewestReady = Math.min(
    fewestDuringRollout(set, reached, ready),
    ready.filter(it => !isEarly(it)).length,
  );
  for (const ordinal of reached) simulation.stopped.add(ordinal);
  simulation.addStep({ sentence: sentences.join(' ') }, reached);
  startPods(simulation, reached);
  for (const ordinal of simulation.waiting.keys()) pods.delete(ordinal);
  const [blocker] = simulation.waiting.values();
  if (blocker)
    hold(
      simulation,
      ordinals.filter(it => !reached.includes(it)),
      blocker,
    );
}

/** All pods are replaced, the highest ordinal first, as `kubectl rollout restart` does. */
export function simulateRollout(simulation: Simulation): void {
  const { set, subject } = simulation;
  const all = [...subject.identities.values()]
    .filter(({ role }) => role === 'replica')
    .map(({ ordinal }) => ordinal)
    .reverse();
  if (set.updateStrategy === 'OnDelete') {
    const sentence =
      'A pod is replaced only when you delete it (update strategy OnDelete). The operation restart does that, one pod at a time.';
    hold(simulation, all, { reason: 'OnDelete', sentence });
    return;
  }
  const blocker = blockedByUnreadyPod(simulation, set.replicas);
  if (blocker) {
    hold(simulation, all, blocker);
    return;
  }
  const moving = all.filter(ordinal => getsNewestTemplate(set, ordinal));
  const { members } = simulation;
  const isPaced =
    set.app.provider?.hasReadinessProbe || set.minReadySeconds > 0;
  if (members && !isPaced && moving.length > 1) simulation.marks.add('narrow');
  if (simulation.isConsul || members) replaceServers(simulation, moving);
  else if (moving.length > 0) replacePods(simulation, moving);
  hold(
    simulation,
    all.filter(ordinal => !moving.includes(ordinal)),
    {
      reason: 'Partition',
      sentence: `Partition ${set.partition} keeps these pods at their current revision until you lower it.`,
    },
  );
  settle(simulation);
}
