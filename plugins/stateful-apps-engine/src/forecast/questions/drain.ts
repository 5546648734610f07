import { ForecastBlocker } from '../../common';
import { isReadyWhenRecovered } from '../replicaFacts';
import { blockOnDeadNode } from '../simulation/deadNodes';
import { terminatePods } from '../simulation/endPods';
import { blockDrain, evictable } from '../simulation/evictions';
import { settle, Simulation } from '../simulation/Simulation';
import { startPods } from '../simulation/startPods';
import { podsOn } from './loss';

/** `kubectl drain` refuses pods with an emptyDir before it evicts any pod. */
function needsFlag(simulation: Simulation, ordinals: readonly number[]) {
  return ordinals.flatMap((ordinal): ForecastBlocker[] => {
    const { name, volumes } = simulation.identity(ordinal)!;
    if (!volumes.some(({ source }) => source === 'emptyDir')) return [];
    return [
      {
        reason: 'EmptyDir',
        object: `Pod/${name}`,
        sentence: `${name} has an emptyDir, so kubectl drain requires --delete-emptydir-data.`,
      },
    ];
  });
}

/**
 * Cordons the node and evicts its pods, as many at a time as the
 * PodDisruptionBudget allows.
 */
export function simulateDrain(simulation: Simulation, node: string): void {
  const ordinals = podsOn(simulation, node);
  if (ordinals.length === 0) return;
  simulation.closed.add(node);
  const flags = needsFlag(simulation, ordinals);
  let left = ordinals;
  while (left.length > 0) {
    const evicted = evictable(simulation, left, [...simulation.waiting.keys()]);
    if (evicted.length === 0) {
      blockDrain(simulation, left);
      break;
    }
    left = left.filter(it => !evicted.includes(it));
    terminatePods(simulation, evicted, 'deleted');
    startPods(simulation, evicted);
    if (left.length > 0 && isReadyWhenRecovered(simulation.set))
      settle(simulation);
  }
  if (!blockOnDeadNode(simulation, ordinals)) simulation.drained = node;
  simulation.steps[0].blockers.push(...flags);
  settle(simulation);
}
