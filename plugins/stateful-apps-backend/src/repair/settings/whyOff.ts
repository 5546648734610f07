import {
  AppRef,
  matchesNamespace,
} from '@stateful-apps/backstage-plugin-common';
import { describeNearMiss } from '../../lib/config';
import { RepairSettings } from './RepairSettings';

/** Why an app cannot be repaired from here, whoever asks; `undefined` where it can. */
export function repairDisabledReason(
  { off, clusters }: RepairSettings,
  ref: AppRef,
): string | undefined {
  if (off !== undefined) return off;
  const { cluster, namespace } = ref;
  if (matchesNamespace(clusters.get(cluster) ?? [], namespace))
    return undefined;
  return `Apps in namespace ${namespace} of cluster ${cluster} are not repaired from here: it is not named in statefulApps.repair.clusters.${describeNearMiss(
    clusters,
    ref,
  )} The commands of the plan can be run by hand.`;
}
