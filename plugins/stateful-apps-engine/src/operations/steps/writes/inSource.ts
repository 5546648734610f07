import {
  AddedStorage,
  listNames,
  RepairAction,
  UpdateStrategy,
  VolumeSwap,
} from '../../../common';
import { isConsulChart } from '../../../status/consul/helmChart';
import { AssessContext } from '../../../status/context';
import { claimTemplateOf } from '../objects/manifests';
import { DeclaredWrite } from './PlannedWrite';

const OR_REVERTED = 'Otherwise the next deployment can revert the change.';
export const OR_EMPTIED =
  'Otherwise the next deployment fails, and a forced one restarts the servers without their data.';

/** What a `change-set` step means for the source of the StatefulSet. */
export function changeInSource(
  change: Extract<RepairAction, { type: 'change-set' }>['change'],
  { inputs, set }: AssessContext,
): Pick<DeclaredWrite, 'inSource'> {
  const task = (what: string) => ({ inSource: `${what}. ${OR_REVERTED}` });
  if ('restartedAt' in change) return {};
  if ('image' in change) return task(`set the image ${change.image}`);
  if ('revision' in change) return task('revert the pod template too');
  if ('bootstrapExpect' in change)
    return task(
      `set bootstrap-expect to ${change.bootstrapExpect}${
        set.app.consul?.waitsForVote
          ? ', also where the startup probe has the number of servers'
          : ''
      }`,
    );
  // A manifest with an autoscaler omits the replica count.
  return (inputs.autoscalers?.length ?? set.fieldManagers?.isAutoscaled)
    ? {}
    : task(`set the replica count to ${change.replicas}`);
}

export function settingsInSource(settings: object): string {
  const names = listNames(Object.keys(settings).sort());
  return `make the same change to ${names}, as in the plan's diff. ${OR_REVERTED}`;
}

/** A partition that holds every pod was set for the operation. A lower one is a canary's. */
export function partitionInSource(
  { rollingUpdate: { partition = 0 } = {} }: UpdateStrategy,
  { set }: AssessContext,
): string | undefined {
  return partition >= Math.max(set.replicas, 1)
    ? `remove the partition${
        isConsulChart(set) ? ' by setting server.updatePartition to 0' : ''
      }. Otherwise later deployments replace no pod.`
    : undefined;
}

/** Quotes the whole PVC template, because it is immutable: the source must match it exactly. */
export function storageInSource(storage: AddedStorage): string {
  const { volume, mount, fsGroup } = storage;
  return [
    `add \`${JSON.stringify(claimTemplateOf(storage))}\` to volumeClaimTemplates.`,
    mount
      ? `Mount ${volume} at ${mount.path} in container ${mount.container}.`
      : `Remove the pod volume ${volume}.`,
    ...(fsGroup === undefined ? [] : [`Set fsGroup to ${fsGroup}.`]),
    OR_EMPTIED,
  ].join(' ');
}

/** What it means for the source of a PVC that the PVC gets another volume. */
export function rebindingInSource({
  claim,
  labels,
  manifest,
}: VolumeSwap): Omit<DeclaredWrite, 'request'> {
  return {
    metadata: manifest && { labels, annotations: manifest.annotations },
    precaution:
      'If its manifest sets volumeName, a selector or a data source, deploy nothing until you have removed that field after the restore. Pause any sync first.',
    inSource: `remove volumeName, the selector and the data source from PVC ${claim}, if it has any. Then resume the sync, if you paused it.`,
  };
}
