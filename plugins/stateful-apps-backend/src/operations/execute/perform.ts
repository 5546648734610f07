import { RepairAction } from '@stateful-apps/backstage-plugin-common';
import { ActionContext, ActionHandler } from '../actions/ActionContext';
import {
  blockClients,
  setStrategy,
  unblockClients,
} from '../actions/borrowedFields';
import { changeSet } from '../actions/changeSet';
import { cleanCatalog } from '../actions/cleanCatalog';
import { deleteClaim, deletePods, giveUpHosts } from '../actions/deleteObjects';
import { forceLeave, removePeer, transferLeader } from '../actions/operator';
import { reconnectClients } from '../actions/reconnectClients';
import { recoverPeers } from '../actions/recoverPeers';
import { removeRescue } from '../actions/rescuePod';
import { restoreSnapshot } from '../actions/restoreSnapshot';
import { saveData, saveSnapshot } from '../actions/saveData';
import { setSchedule } from '../actions/setSchedule';
import { verify } from '../actions/verify';
import { verifyCopy } from '../actions/verifyCopy';
import { checkImage } from '../change/checkImage';
import {
  addPages,
  applySettings,
  reloadCertificate,
  renewCertificate,
} from '../change/createdApp';
import { proveImage } from '../change/proveImage';
import { acceptLoss } from '../restore/acceptLoss';
import { checkRestore, takeSafetyBackup } from '../restore/prepare';
import { reconcileNodes } from '../restore/reconcileNodes';
import { releaseLocks } from '../restore/releaseLocks';
import { restoreBackup } from '../restore/restoreBackup';
import { restoreKeys } from '../restore/restoreKeys';
import { verifyRestore } from '../restore/verifyRestore';
import { createClaims, expandClaims } from '../volumes/claims';
import { createCopy, deleteCopy } from '../volumes/copies';
import { growClaims } from '../volumes/growClaims';
import { reserveVolumes } from '../volumes/prepareSwap';
import { recreateSet } from '../volumes/recreateSet';
import {
  reschedulePod,
  reserveVolume,
  restoreReclaim,
} from '../volumes/rescue';
import { settleVolumes } from '../volumes/settle';
import { deleteSnapshots, takeSnapshots } from '../volumes/snapshots';
import { stageVolumes } from '../volumes/stageVolumes';
import { swapVolumes } from '../volumes/swap';
import { takeBackup } from '../volumes/takeBackup';

/** Exhaustive, so that a new action does not compile without its executor. */
export const ACTIONS: { [T in RepairAction['type']]: ActionHandler<T> } = {
  'save-data': saveData,
  'save-snapshot': saveSnapshot,
  'recover-peers': recoverPeers,
  'prove-copy': verifyCopy,
  'hold-clients': blockClients,
  'release-clients': unblockClients,
  'delete-pods': deletePods,
  'restore-snapshot': restoreSnapshot,
  'mend-catalog': cleanCatalog,
  'reconnect-clients': reconnectClients,
  'remove-rescue': removeRescue,
  'remove-peer': removePeer,
  'force-leave': forceLeave,
  'transfer-leader': transferLeader,
  'delete-claim': deleteClaim,
  'give-up-hosts': giveUpHosts,
  'change-set': changeSet,
  'set-schedule': setSchedule,
  'check-restore': checkRestore,
  'safety-backup': takeSafetyBackup,
  'restore-backup': restoreBackup,
  'restore-keys': restoreKeys,
  'verify-restore': verifyRestore,
  'accept-loss': acceptLoss,
  'release-locks': releaseLocks,
  'reconcile-nodes': reconcileNodes,
  'check-image': checkImage,
  'prove-image': proveImage,
  'apply-settings': applySettings,
  'add-pages': addPages,
  'renew-certificate': renewCertificate,
  'reload-certificate': reloadCertificate,
  'expand-claims': expandClaims,
  'grow-claims': growClaims,
  'take-backup': takeBackup,
  'create-claims': createClaims,
  'recreate-set': recreateSet,
  'set-strategy': setStrategy,
  'reserve-volume': reserveVolume,
  'restore-reclaim': restoreReclaim,
  'reschedule-pod': reschedulePod,
  'take-snapshots': takeSnapshots,
  'delete-snapshots': deleteSnapshots,
  'create-copy': createCopy,
  'delete-copy': deleteCopy,
  'stage-volumes': stageVolumes,
  'reserve-volumes': reserveVolumes,
  'swap-volumes': swapVolumes,
  'settle-volumes': settleVolumes,
  await: async () => 'No action was needed.',
  verify,
};

export function performAction(
  action: RepairAction,
  context: ActionContext,
): Promise<string> {
  const act = ACTIONS[action.type] as ActionHandler<RepairAction['type']>;
  return act(action, context);
}
