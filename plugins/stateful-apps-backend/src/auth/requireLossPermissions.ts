import { NotAllowedError } from '@backstage/errors';
import {
  AppRef,
  statefulAppsAppReadPermission,
  statefulAppsBackupRestorePermission,
} from '@stateful-apps/backstage-plugin-common';
import { CallOptions } from '../lib/http';
import { repairDisabledReason, RepairSettings } from '../lib/repairSettings';
import { AppAuthorizer } from './AppAuthorizer';
import { isUserInPerson } from './callers';

/** @throws NotAllowedError unless the caller may accept that an app's data is gone. */
export async function requireLossPermissions(
  options: { settings: RepairSettings; authorizer: AppAuthorizer },
  ref: AppRef,
  { credentials }: CallOptions,
): Promise<void> {
  for (const permission of [
    statefulAppsAppReadPermission,
    statefulAppsBackupRestorePermission,
  ])
    await options.authorizer.require(permission, ref, credentials);
  const off = repairDisabledReason(options.settings, ref);
  if (off !== undefined) throw new NotAllowedError(off);
  if (!isUserInPerson(credentials))
    throw new NotAllowedError(
      'Service tokens, actions and templates cannot accept a loss.',
    );
}
