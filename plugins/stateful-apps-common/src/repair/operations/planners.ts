import { OperationKind } from '../../model';
import { restoreVolumesPlanner } from '../snapshots/restoreVolumes';
import {
  deleteSnapshotPlanner,
  snapshotVolumesPlanner,
} from '../snapshots/snapshotVolumes';
import { addStoragePlanner } from '../volumes/addStorage';
import { deleteClaimPlanner } from '../volumes/deleteClaim';
import { expandVolumesPlanner } from '../volumes/expandVolumes';
import { rescueClaimPlanner } from '../volumes/rescueClaim';
import { renewCertificatePlanner, updatePlanner } from './createdApp';
import { finishPlanner } from './finish';
import { forceLeavePlanner } from './forceLeave';
import { formClusterPlanner } from './formCluster';
import { Planner } from './OperationCase';
import { recreateClaimPlanner } from './recreateClaim';
import { refreshVolumePlanner } from './refreshVolume';
import { releasePodPlanner } from './releasePod';
import { removePeerPlanner } from './removePeer';
import { restartPlanner, restartPodPlanner } from './restart';
import { freeRolloutPlanner, rollBackPlanner } from './rollout';
import { scalePlanner } from './scale';
import { upgradePlanner } from './upgrade';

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
  'form-cluster': formClusterPlanner,
  finish: finishPlanner,
  update: updatePlanner,
  upgrade: upgradePlanner,
  'renew-certificate': renewCertificatePlanner,
};
