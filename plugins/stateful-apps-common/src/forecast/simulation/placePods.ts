import { ForecastBlocker } from '../../model';
import { findPlacement } from '../placement';
import { Simulation } from './Simulation';

/** With `OrderedReady` a pod is made when all before it are ready. */
function whyNotItsTurn(
  course: Simulation,
  ordinal: number,
): ForecastBlocker | undefined {
  const { set, pods } = course;
  if (set.podManagementPolicy !== 'OrderedReady') return undefined;
  for (let before = set.startOrdinal; before < ordinal; before += 1) {
    if (pods.has(before)) continue;
    return {
      reason: 'OrderedReady',
      object: `StatefulSet/${set.name}`,
      sentence: `${course.nameOf(ordinal)} is made only when ${course.nameOf(
        before,
      )} is ready (OrderedReady).`,
    };
  }
  return undefined;
}

function whyNoPlace(
  course: Simulation,
  ordinal: number,
): ForecastBlocker | undefined {
  const place = findPlacement(course.subject.context, ordinal, course);
  if (place.found === 'no') return place.blocker;
  if (place.found === 'yes') {
    course.pods.set(ordinal, place.node);
    return undefined;
  }
  const name = course.nameOf(ordinal);
  const why = `It is not known whether ${name} finds a node: ${place.why}.`;
  if (!course.assume('unknown', why)) {
    return { reason: 'NoNode', object: `Pod/${name}`, sentence: why };
  }
  course.pods.set(ordinal, '');
  return undefined;
}

/**
 * Finds a place for each new pod, the lowest ordinal first.
 *
 * @returns the ordinals of those that run; the others wait.
 * @internal
 */
export function placePods(
  course: Simulation,
  ordinals: readonly number[],
): number[] {
  return ordinals.filter(ordinal => {
    const blocker =
      whyNotItsTurn(course, ordinal) ?? whyNoPlace(course, ordinal);
    if (blocker) course.waiting.set(ordinal, blocker);
    else course.waiting.delete(ordinal);
    return !blocker;
  });
}
