import { PodVolumeFacts, StatefulSetFacts } from '../../model';
import { AssessContext } from '../context';
import { coveringMount } from './dataLocation';

/** The volumes that are the same in every pod. A PVC template overrides a volume of its name. */
function templateOnly({
  templateVolumes,
  claimTemplates,
}: StatefulSetFacts): PodVolumeFacts[] {
  return templateVolumes.filter(({ name }) =>
    claimTemplates.every(it => it.name !== name),
  );
}

/** The PVCs that the pod template names. All replicas mount them, and nothing recreates them. @internal */
export function namedClaims(set: StatefulSetFacts): string[] {
  return templateOnly(set).flatMap(({ claimName }) => claimName ?? []);
}

/** The PVC or `hostPath` on which all Consul servers have the same data directory. */
export function sharedDataVolume({
  set,
  slots,
  inputs,
}: AssessContext): PodVolumeFacts | undefined {
  const { data, kind } = set.app;
  if (kind !== 'consul' || !data || data.inMemory) return undefined;
  const mount = coveringMount(set.templateMounts, data);
  const paths = [mount?.subPath, data.path, inputs.statefulSet.app.data?.path];
  const reported = new Set(
    [...inputs.probes.values()].flatMap(
      probe => (probe.kind === 'consul' && probe.config?.dataDir) || [],
    ),
  );
  const isPerPod =
    reported.size > 1 ||
    paths.some(
      path =>
        path?.includes('$') || slots.some(({ name }) => path?.includes(name)),
    );
  const volume = templateOnly(set).find(({ name }) => name === mount?.volume);
  return !isPerPod && (volume?.claimName || volume?.source === 'hostPath')
    ? volume
    : undefined;
}
