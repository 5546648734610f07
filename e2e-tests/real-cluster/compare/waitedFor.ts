import { KubernetesObject } from '../cluster/Kubectl';
import { KubernetesTruth } from '../truth/KubernetesTruth';
import { condition } from './podTruth';

/**
 * The pod that a replica waits for, in Kubernetes' documented order: pods are
 * created in ascending and updated in descending order, each after the previous
 * ones are ready.
 */
export function waitedFor(
  { statefulSet, pods }: KubernetesTruth,
  name: string,
): string | undefined {
  const { spec, status, metadata } = statefulSet;
  if (spec.podManagementPolicy !== 'OrderedReady') return undefined;
  const start = spec.ordinals?.start ?? 0;
  const names = Array.from(
    { length: spec.replicas },
    (_, index) => `${metadata.name}-${start + index}`,
  );
  const isStaying = (pod: KubernetesObject | undefined) =>
    pod !== undefined && !pod.metadata.deletionTimestamp;
  const isOld = (each: string) => {
    const pod = pods.get(each);
    const revision = pod?.metadata.labels?.['controller-revision-hash'];
    return isStaying(pod) && revision !== status.updateRevision;
  };
  const holdsUp = (each: string) => {
    const pod = pods.get(each);
    return !isStaying(pod) || condition(pod!, 'Ready') !== 'True';
  };
  if (!pods.has(name)) return names.slice(0, names.indexOf(name)).find(holdsUp);
  if (!isOld(name)) return undefined;
  const above = names.slice(names.indexOf(name) + 1).reverse();
  return names.find(holdsUp) ?? above.find(isOld);
}
