import { ForecastBlocker } from '../../model';
import { Simulation } from '../simulation/Simulation';

/** With `OrderedReady` nothing is removed or updated while a pod is not ready. @internal */
export function blockedByUnreadyPod(
  course: Simulation,
  replicas: number,
): ForecastBlocker | undefined {
  const { set } = course;
  if (set.podManagementPolicy !== 'OrderedReady') return undefined;
  const end = set.startOrdinal + replicas;
  for (let ordinal = set.startOrdinal; ordinal < end; ordinal += 1) {
    if (course.pods.has(ordinal)) continue;
    return {
      reason: 'OrderedReady',
      object: `StatefulSet/${set.name}`,
      sentence: `Before that, ${course.nameOf(
        ordinal,
      )} has to be ready (OrderedReady).`,
    };
  }
  return undefined;
}
