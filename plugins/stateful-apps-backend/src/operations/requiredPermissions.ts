import {
  RepairRequest,
  statefulAppsBackupRehearsePermission,
  statefulAppsBackupRestorePermission,
} from '@stateful-apps/backstage-plugin-common';
import {
  AppInputs,
  OperationDefinition,
  operationOf,
  parseImage,
  resolveImage,
} from '@stateful-apps/backstage-plugin-common/internal';
import { consulImage } from '@stateful-apps/engine/operations';

/** Whether a request requires a permission besides that to execute operations. */
export function requires(
  request: RepairRequest,
  permission: OperationDefinition['permissions'][number],
): boolean {
  return operationOf(request).permissions?.includes(permission) ?? false;
}

/** The permission on backups that a request requires, if any. */
export function backupPermissionOf(request: RepairRequest) {
  return (
    (requires(request, 'restore') && statefulAppsBackupRestorePermission) ||
    (requires(request, 'rehearse') && statefulAppsBackupRehearsePermission)
  );
}

/** Whether a request only chooses another tag of the running image. */
export function keepsRepository(
  request: RepairRequest,
  inputs: AppInputs | undefined,
): boolean {
  const running = inputs && consulImage(inputs);
  if (!running || !('image' in request)) return false;
  const wanted = resolveImage(request.image, running);
  return parseImage(running).repository === parseImage(wanted).repository;
}
