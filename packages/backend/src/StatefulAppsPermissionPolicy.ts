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
  statefulAppsSetupCheckPermission,
  statefulAppsSnapshotDownloadPermission,
} from '@stateful-apps/backstage-plugin-common';
import {
  createStatefulAppsConditionalDecision,
  statefulAppsConditions,
} from '@stateful-apps/backstage-plugin-node';

/**
 * Groups with every permission on every app: the cluster operators, and the
 * guests of this demo.
 */
const TRUSTED_WITH_ALL: ReadonlySet<string> = new Set([
  'group:default/platform-team',
  'group:default/guests',
]);

/** The sandbox namespaces, in which every user may create apps. */
const OPEN_TO_ALL = { namespaces: ['lab'] };

const ALLOW: PolicyDecision = { result: AuthorizeResult.ALLOW };
const DENY: PolicyDecision = { result: AuthorizeResult.DENY };

/**
 * A sample policy. Users can view, repair, back up, restore and delete the apps
 * whose entity they own, read their logs, and create apps in a sandbox
 * namespace. Trusted groups can do so for every app, and run the setup check.
 * Any other `stateful-apps` permission is denied.
 *
 * All permissions of other plugins are allowed. That includes the Kubernetes
 * plugin, whose tab reads clusters with its own credential.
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
    // A backup contains all data and tokens of an app, which is more than its
    // owners need to see.
    if (isPermission(permission, statefulAppsSnapshotDownloadPermission)) {
      return trusted ? ALLOW : DENY;
    }
    // The setup check reports on every cluster and namespace.
    if (isPermission(permission, statefulAppsSetupCheckPermission)) {
      return trusted ? ALLOW : DENY;
    }
    return DENY;
  }
}
