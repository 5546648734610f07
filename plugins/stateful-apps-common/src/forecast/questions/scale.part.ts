import { Simulation } from '../simulation/Simulation';
import { settle } from '../course/settle';
import { startPods } from '../simulation/startPods';
import { simulateScaleDown } from './scale';

/** Another number of replicas. @internal */
export function simulateScale(course: Simulation, replicas: number): void {
  const { startOrdinal } = course.set;
  course.replicas = replicas;
  simulateScaleDown(course, replicas);
  const added = Array.from(
    { length: replicas },
    (_, i) => startOrdinal + i,
  ).filter(ordinal => course.identity(ordinal)?.role !== 'replica');
  if (added.length === 0) return;
  startPods(course, added);
  settle(course);
}
