import { updatesAtOnce } from '../../assess/rollout';
import { ForecastBlocker } from '../../model';
import { advance } from '../consul/raftEvents';
import { terminatePods } from '../simulation/endPods';
import { settle, Simulation } from '../simulation/Simulation';
import { startPods } from '../simulation/startPods';
import { joinNames } from '../wording';

/** With `OrderedReady` nothing is removed or updated while a pod is not ready. @internal */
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
      sentence: `${simulation.nameOf(
        ordinal,
      )} must be ready first (OrderedReady).`,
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
      ? `${name} is ready only when there is a leader (its readiness probe: ${set.app.consul.readyBy}).`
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
  simulation.remedy = `With ${
    atOnce > 1 ? 'maxUnavailable: 1 and ' : ''
  }minReadySeconds: 30, each server becomes a voter before the next is replaced.`;
  for (let index = 0; index < ordinals.length; index += atOnce) {
    const batch = ordinals.slice(index, index + atOnce);
    terminatePods(simulation, batch, 'deleted');
    startPods(simulation, batch);
    const stuck = batch.findLast(
      it => simulation.waiting.has(it) || !simulation.pods.has(it),
    );
    if (stuck !== undefined) {
      const blocker =
        simulation.waiting.get(stuck) ?? notReady(simulation, stuck);
      hold(simulation, ordinals.slice(index + atOnce), blocker);
      return;
    }
    if (simulation.raft) {
      const { at } = simulation.raft;
      simulation.raft = advance(
        simulation.raft,
        at + simulation.set.minReadySeconds,
      );
    }
  }
}

/** All pods are replaced, the highest ordinal first, as `kubectl rollout restart` does. @internal */
export function simulateRollout(simulation: Simulation): void {
  const { set, subject } = simulation;
  const all = [...subject.identities.values()]
    .filter(({ role }) => role === 'replica')
    .map(({ ordinal }) => ordinal)
    .reverse();
  if (set.updateStrategy === 'OnDelete') {
    const sentence =
      'A pod is replaced only when you delete it (update strategy OnDelete).';
    hold(simulation, all, { reason: 'OnDelete', sentence });
    return;
  }
  const blocker = blockedByUnreadyPod(simulation, set.replicas);
  if (blocker) {
    hold(simulation, all, blocker);
    return;
  }
  const lowest = set.startOrdinal + set.partition;
  const moving = all.filter(ordinal => ordinal >= lowest);
  const { members } = simulation;
  const isPaced =
    set.app.provider?.hasReadinessProbe || set.minReadySeconds > 0;
  if (members && !isPaced && moving.length > 1) simulation.marks.add('narrow');
  if (simulation.isConsul || members) replaceServers(simulation, moving);
  else if (moving.length > 0) {
    const names = joinNames(moving.map(ordinal => simulation.nameOf(ordinal)));
    const atOnce = updatesAtOnce(set);
    const pace =
      atOnce > 1 ? `${atOnce} at a time (maxUnavailable)` : 'one at a time';
    simulation.marks.add('stopped');
    simulation.addStep({ sentence: `${names} are replaced, ${pace}.` }, moving);
    startPods(simulation, moving);
  }
  hold(
    simulation,
    all.filter(ordinal => ordinal < lowest),
    {
      reason: 'Partition',
      sentence: `Partition ${set.partition} keeps these pods at their current revision until you lower it.`,
    },
  );
  settle(simulation);
}
