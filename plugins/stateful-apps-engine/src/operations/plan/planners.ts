import { OperationKind } from '../../common';
import { Planner } from '../facts/OperationCase';
import { finishPlanner } from '../planners/finish/finish';
import { forceLeavePlanner } from '../planners/peers/forceLeave';
import { removePeerPlanner } from '../planners/peers/removePeer';
import { releasePodPlanner } from '../planners/pods/releasePod';
import { restartPlanner, restartPodPlanner } from '../planners/pods/restart';
import { freeRolloutPlanner, rollBackPlanner } from '../planners/pods/rollout';
import { scalePlanner } from '../planners/pods/scale';
import { formClusterPlanner } from '../planners/quorum/formCluster';
import {
  renewCertificatePlanner,
  updatePlanner,
} from '../planners/settings/createdApp';
import { setSchedulePlanner } from '../planners/settings/setSchedule';
import { upgradePlanner } from '../planners/settings/upgrade';
import {
  copySnapshotPlanner,
  deleteCopyPlanner,
} from '../planners/snapshots/copySnapshot';
import { restoreVolumesPlanner } from '../planners/snapshots/restoreVolumes';
import {
  deleteSnapshotPlanner,
  snapshotVolumesPlanner,
} from '../planners/snapshots/snapshotVolumes';
import { addStoragePlanner } from '../planners/volumes/addStorage';
import { deleteClaimPlanner } from '../planners/volumes/deleteClaim';
import { expandVolumesPlanner } from '../planners/volumes/expandVolumes';
import { recreateClaimPlanner } from '../planners/volumes/recreateClaim';
import { refreshVolumePlanner } from '../planners/volumes/refreshVolume';
import { rescueClaimPlanner } from '../planners/volumes/rescueClaim';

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
