import { ForecastBlocker } from '../../common';
import { getsNewestTemplate } from '../../status/rollout/replacement';
import { findPlacement } from '../placement';
import { deadNodeBlocker } from './deadNodes';
import { Simulation } from './Simulation';

/**
 * With `OrderedReady`, a pod is created only when all lower ordinals are ready.
 */
function orderingBlocker(
  simulation: Simulation,
  ordinal: number,
): ForecastBlocker | undefined {
  const { set, pods } = simulation;
  if (set.podManagementPolicy !== 'OrderedReady') return undefined;
  for (let before = set.startOrdinal; before < ordinal; before += 1) {
    if (pods.has(before)) continue;
    return {
      reason: 'OrderedReady',
      object: `StatefulSet/${set.name}`,
      sentence: `${simulation.nameOf(ordinal)} is created only after ${simulation.nameOf(before)} is ready (OrderedReady).`,
    };
  }
  return undefined;
}

/** A pod that gets the template of a stuck rollout fails like the pods that have it. */
export function templateBlocker(
  simulation: Simulation,
  ordinal: number,
): ForecastBlocker | undefined {
  const { set, subject } = simulation;
  const [failed] = subject.failedUpdates;
  if (!failed || !getsNewestTemplate(set, ordinal)) return undefined;
  // A pod can lack a node or a quota whatever its template is.
  const why = `Unknown whether the new pod template keeps ${failed.name} from starting.`;
  if (simulation.assume(failed.pod?.nodeName ? 'no' : 'unknown', why))
    return undefined;
  return {
    reason: 'NotReady',
    object: `StatefulSet/${set.name}`,
    sentence: `A new pod gets the template with which ${failed.name} fails. Roll back or fix the template first.`,
  };
}

function schedulingBlocker(
  simulation: Simulation,
  ordinal: number,
): ForecastBlocker | undefined {
  const place = findPlacement(simulation.subject.context, ordinal, simulation);
  const { assumesNode } = simulation.subject;
  const node = place.found === 'no' ? undefined : place.node;
  if (
    place.found === 'yes' ||
    assumesNode === 'always' ||
    (assumesNode && node)
  ) {
    simulation.pods.set(ordinal, node ?? '');
    return undefined;
  }
  if (place.found === 'no') return place.blocker;
  const name = simulation.nameOf(ordinal);
  const why = `Unknown whether ${name} can be scheduled: ${place.why}.`;
  if (!simulation.assume('unknown', why)) {
    return { reason: 'NoNode', object: `Pod/${name}`, sentence: why };
  }
  simulation.pods.set(ordinal, node ?? '');
  return undefined;
}

/**
 * Schedules each new pod, lowest ordinal first.
 *
 * @returns the ordinals of the pods that run; the others wait.
 */
export function placePods(
  simulation: Simulation,
  ordinals: readonly number[],
): number[] {
  return ordinals.filter(ordinal => {
    const blocker =
      deadNodeBlocker(simulation, ordinal) ??
      orderingBlocker(simulation, ordinal) ??
      templateBlocker(simulation, ordinal) ??
      schedulingBlocker(simulation, ordinal);
    if (blocker) simulation.waiting.set(ordinal, blocker);
    else simulation.waiting.delete(ordinal);
    return !blocker;
  });
}
