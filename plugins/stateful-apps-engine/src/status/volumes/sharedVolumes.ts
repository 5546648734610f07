import { PodVolumeFacts, templateOnly } from '../../common';
import { AssessContext } from '../context';
import { coveringMount } from './dataLocation';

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
