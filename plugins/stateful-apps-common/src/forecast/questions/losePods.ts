import { Simulation } from '../simulation/Simulation';
import { terminatePods } from '../simulation/endPods';
import { settle } from '../course/settle';
import { startPods } from '../simulation/startPods';

/** Pods of these identities end together, and the StatefulSet makes others. @internal */
export function simulatePodLoss(
  course: Simulation,
  ordinals: readonly number[],
  how: 'lost' | 'deleted',
): void {
  const there = [...new Set(ordinals)]
    .filter(ordinal => course.identity(ordinal)?.pod)
    .sort((a, b) => a - b);
  if (there.length === 0) return;
  terminatePods(course, there, how);
  startPods(
    course,
    there.filter(ordinal => course.identity(ordinal)?.role === 'replica'),
  );
  settle(course);
}
