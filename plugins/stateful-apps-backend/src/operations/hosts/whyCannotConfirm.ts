import { BackstageCredentials } from '@backstage/backend-plugin-api';
import {
  AppRef,
  statefulAppsHostConfirmPermission,
} from '@stateful-apps/backstage-plugin-common';
import { AppAuthorizer } from '../../auth/AppAuthorizer';
import { isUserInPerson } from '../../auth/callers';
import { repairDisabledReason, RepairSettings } from '../../lib/repairSettings';

const CONFIRM = statefulAppsHostConfirmPermission;

/** Why a caller cannot confirm that a host is off, and whom to ask. `undefined` if the caller can. */
export async function whyCannotConfirm(
  options: { settings: RepairSettings; authorizer: AppAuthorizer },
  ref: AppRef,
  credentials: BackstageCredentials,
): Promise<string | undefined> {
  const { settings, authorizer } = options;
  const off = repairDisabledReason(settings, ref);
  if (off !== undefined) return off;
  if (!(await authorizer.refusalOf(CONFIRM, ref, credentials)))
    return undefined;
  const groups = authorizer.adminGroups.join(' or ');
  if (!groups)
    return "Nobody can confirm a host in Backstage, because statefulApps.access.adminGroups names no group. Ask your Backstage administrator to set it, or run the plan's command.";
  const why = isUserInPerson(credentials)
    ? `Confirming a host requires the permission ${CONFIRM.name} and a group in statefulApps.access.adminGroups.`
    : 'Service tokens, actions and templates cannot confirm a host.';
  return `${why} Ask a member of ${groups} to open this plan, or run its command.`;
}
