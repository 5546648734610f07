import { StatefulSetFacts } from '../../model';

/** Whether the controller has seen the last change of the set: until then the status is of the one before. @internal */
export function hasJoinedCluster({
  generation,
  status,
}: StatefulSetFacts): boolean {
  return (status.observedGeneration ?? generation) >= generation;
}
