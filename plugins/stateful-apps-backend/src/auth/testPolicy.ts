import {
  BackstageCredentials,
  PermissionsService,
} from '@backstage/backend-plugin-api';
import {
  AuthorizeResult,
  createPermission,
} from '@backstage/plugin-permission-common';
import { RESOURCE_TYPE_STATEFUL_APP } from '@stateful-apps/backstage-plugin-common';

/** `policy`: it denies what it does not name. `open`: it does not. `unknown`: it gave no answer. */
export type PolicyDefault = 'policy' | 'open' | 'unknown';

/** No policy names these. There is one per action, because a policy can allow by action, such as every read. */
const UNREGISTERED = (['read', 'create', 'update', 'delete'] as const).map(
  action => ({
    permission: createPermission({
      name: `stateful-apps.unregistered.${action}`,
      attributes: { action },
      resourceType: RESOURCE_TYPE_STATEFUL_APP,
    }),
  }),
);

/** Finds out how the policy treats this user's unknown permissions. Never rejects. */
export async function testPolicy(
  permissions: PermissionsService,
  credentials: BackstageCredentials,
): Promise<PolicyDefault> {
  try {
    const decisions = await permissions.authorizeConditional(UNREGISTERED, {
      credentials,
    });
    return decisions.every(it => it.result === AuthorizeResult.DENY)
      ? 'policy'
      : 'open';
  } catch {
    return 'unknown';
  }
}
