import { OperationKind } from '../../model';
import { Planner } from '../facts/OperationCase';
import { finishPlanner } from '../operations/finish/finish';
import { forceLeavePlanner } from '../operations/peers/forceLeave';
import { removePeerPlanner } from '../operations/peers/removePeer';
import { releasePodPlanner } from '../operations/pods/releasePod';
import { restartPlanner, restartPodPlanner } from '../operations/pods/restart';
import {
  freeRolloutPlanner,
  rollBackPlanner,
} from '../operations/pods/rollout';
import { scalePlanner } from '../operations/pods/scale';
import { formClusterPlanner } from '../operations/quorum/formCluster';
import {
  renewCertificatePlanner,
  updatePlanner,
} from '../operations/settings/createdApp';
import { setSchedulePlanner } from '../operations/settings/setSchedule';
import { upgradePlanner } from '../operations/settings/upgrade';
import {
  copySnapshotPlanner,
  deleteCopyPlanner,
} from '../operations/snapshots/copySnapshot';
import { restoreVolumesPlanner } from '../operations/snapshots/restoreVolumes';
import {
  deleteSnapshotPlanner,
  snapshotVolumesPlanner,
} from '../operations/snapshots/snapshotVolumes';
import { addStoragePlanner } from '../operations/volumes/addStorage';
import { deleteClaimPlanner } from '../operations/volumes/deleteClaim';
import { expandVolumesPlanner } from '../operations/volumes/expandVolumes';
import { recreateClaimPlanner } from '../operations/volumes/recreateClaim';
import { refreshVolumePlanner } from '../operations/volumes/refreshVolume';
import { rescueClaimPlanner } from '../operations/volumes/rescueClaim';

/** Exhaustive, so that a new operation does not compile without its planner. */
export const PLANNERS: { readonly [K in OperationKind]: Planner<K> } = {
  'restart-pod': restartPodPlanner,
  restart: restartPlanner,
  'free-rollout': freeRolloutPlanner,
  scale: scalePlanner,
  'roll-back': rollBackPlanner,
  'release-pod': releasePodPlanner,
  'recreate-claim': recreateClaimPlanner,
  'refresh-volume': refreshVolumePlanner,
  'remove-peer': removePeerPlanner,
  'force-leave': forceLeavePlanner,
  'expand-volumes': expandVolumesPlanner,
  'add-storage': addStoragePlanner,
  'rescue-claim': rescueClaimPlanner,
  'delete-claim': deleteClaimPlanner,
  'snapshot-volumes': snapshotVolumesPlanner,
  'delete-snapshot': deleteSnapshotPlanner,
  'restore-volumes': restoreVolumesPlanner,
  'copy-snapshot': copySnapshotPlanner,
  'delete-copy': deleteCopyPlanner,
  'form-cluster': formClusterPlanner,
  finish: finishPlanner,
  'set-schedule': setSchedulePlanner,
  update: updatePlanner,
  upgrade: upgradePlanner,
  'renew-certificate': renewCertificatePlanner,
};
