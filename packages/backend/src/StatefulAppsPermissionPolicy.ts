import {
  AuthorizeResult,
  isPermission,
  PolicyDecision,
} from '@backstage/plugin-permission-common';
import {
  PermissionPolicy,
  PolicyQuery,
  PolicyQueryUser,
} from '@backstage/plugin-permission-node';
import {
  statefulAppsAppCreatePermission,
  statefulAppsAppDeletePermission,
  statefulAppsAppReadPermission,
  statefulAppsBackupCreatePermission,
  statefulAppsBackupRehearsePermission,
  statefulAppsBackupRestorePermission,
  statefulAppsDiagnosticsReadPermission,
  statefulAppsRepairExecutePermission,
  statefulAppsSnapshotDownloadPermission,
} from '@stateful-apps/backstage-plugin-common';
import {
  createStatefulAppsConditionalDecision,
  statefulAppsConditions,
} from '@stateful-apps/backstage-plugin-node';

/** Groups whose members see, create, repair and delete every app, and read its logs: those who run the clusters, and the guests of this demonstration. */
const TRUSTED_WITH_ALL: ReadonlySet<string> = new Set([
  'group:default/platform-team',
  'group:default/guests',
]);

/** Where everybody may create apps. */
const OPEN_TO_ALL = { namespaces: ['lab'] };

const ALLOW: PolicyDecision = { result: AuthorizeResult.ALLOW };
const DENY: PolicyDecision = { result: AuthorizeResult.DENY };

/**
 * A policy to start from. Of stateful apps, everybody sees, repairs, backs up, restores and deletes
 * those whose entity they own, reads their logs, and creates some in a namespace for
 * trying; some groups may do all of it everywhere. Whatever else the plugin asks a
 * permission for is denied until a policy grants it. Other plugins are left
 * open, also plugin-kubernetes, whose tab reads clusters with its own
 * credential.
 */
export class StatefulAppsPermissionPolicy implements PermissionPolicy {
  async handle(
    { permission }: PolicyQuery,
    user?: PolicyQueryUser,
  ): Promise<PolicyDecision> {
    if (!permission.name.startsWith('stateful-apps.')) return ALLOW;
    if (!user) return DENY;
    const claims = user.info.ownershipEntityRefs;
    const trusted = claims.some(claim => TRUSTED_WITH_ALL.has(claim));
    if (
      isPermission(permission, statefulAppsAppReadPermission) ||
      isPermission(permission, statefulAppsDiagnosticsReadPermission) ||
      isPermission(permission, statefulAppsAppDeletePermission) ||
      isPermission(permission, statefulAppsRepairExecutePermission) ||
      isPermission(permission, statefulAppsBackupCreatePermission) ||
      isPermission(permission, statefulAppsBackupRestorePermission) ||
      isPermission(permission, statefulAppsBackupRehearsePermission)
    ) {
      if (trusted) return ALLOW;
      return createStatefulAppsConditionalDecision(
        permission,
        statefulAppsConditions.isEntityOwner({ claims }),
      );
    }
    if (isPermission(permission, statefulAppsAppCreatePermission)) {
      if (trusted) return ALLOW;
      return createStatefulAppsConditionalDecision(
        permission,
        statefulAppsConditions.inNamespace(OPEN_TO_ALL),
      );
    }
    // All that an app knows is more than its owners may need to see.
    if (isPermission(permission, statefulAppsSnapshotDownloadPermission)) {
      return trusted ? ALLOW : DENY;
    }
    return DENY;
  }
}
