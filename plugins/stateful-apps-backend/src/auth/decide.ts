import {
  BackstageCredentials,
  PermissionsService,
} from '@backstage/backend-plugin-api';
import { ServiceUnavailableError, toError } from '@backstage/errors';
import {
  PolicyDecision,
  ResourcePermission,
} from '@backstage/plugin-permission-common';
import { AccessControl } from './AccessControl';

/** The policy's decision, narrowed by the access rules. A check that fails refuses the request with 503. */
export async function decide(
  {
    permissions,
    control,
  }: { permissions: PermissionsService; control?: AccessControl },
  permission: ResourcePermission,
  credentials: BackstageCredentials,
): Promise<PolicyDecision> {
  try {
    const [decision] = await permissions.authorizeConditional(
      [{ permission }],
      { credentials },
    );
    return (
      (await control?.narrow(decision, permission.name, credentials)) ??
      decision
    );
  } catch (error) {
    // An expired token is not an outage.
    if (/^(Authentication|NotAllowed)Error$/.test(toError(error).name))
      throw error;
    throw new ServiceUnavailableError(
      `Backstage's permission check for ${permission.name} failed, so the request was not run. Check Backstage's database and the permission plugin's log, and try again`,
      error,
    );
  }
}
