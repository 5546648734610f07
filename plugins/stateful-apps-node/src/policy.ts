import {
  BackendFeature,
  createBackendModule,
} from '@backstage/backend-plugin-api';
import {
  AuthorizeResult,
  isPermission,
  PolicyDecision,
} from '@backstage/plugin-permission-common';
import { PermissionPolicy } from '@backstage/plugin-permission-node';
import { policyExtensionPoint } from '@backstage/plugin-permission-node/alpha';
import {
  statefulAppsAppCreatePermission,
  statefulAppsAppDeletePermission,
  statefulAppsAppReadPermission,
  statefulAppsBackupCreatePermission,
  statefulAppsBackupRehearsePermission,
  statefulAppsBackupRestorePermission,
  statefulAppsDiagnosticsReadPermission,
  statefulAppsPermissions,
  statefulAppsRepairExecutePermission,
} from '@stateful-apps/backstage-plugin-common';
import {
  createStatefulAppsConditionalDecision,
  statefulAppsConditions,
} from './permissions';

/** The options of {@link createStatefulAppsPolicy}. @public */
export interface StatefulAppsPolicyOptions {
  /** Groups with every permission on every app, such as `group:default/platform` or `platform`. */
  adminGroups: readonly string[];
  /** The namespaces in which every user may create apps. Default: none. */
  sandboxNamespaces?: readonly string[];
  /** Decides the permissions of other plugins: your present policy, or `allow-all` to allow them for every user. */
  fallback: PermissionPolicy | 'allow-all';
  /**
   * Leaves `kubernetes.proxy` and `kubernetes.resources.read` to `fallback` for
   * all users, who can then see other teams' pods through the Kubernetes
   * plugin. Default: `false`, which denies both to all but administrators.
   */
  allowKubernetesTab?: boolean;
}

/** Downloads are not among these: a backup has all data and tokens of an app. */
const OWNER_PERMISSIONS = [
  statefulAppsAppReadPermission,
  statefulAppsDiagnosticsReadPermission,
  statefulAppsAppDeletePermission,
  statefulAppsRepairExecutePermission,
  statefulAppsBackupCreatePermission,
  statefulAppsBackupRestorePermission,
  statefulAppsBackupRehearsePermission,
];

/** With either, the Kubernetes plugin returns any team's workloads. */
const KUBERNETES_PERMISSIONS = [
  'kubernetes.proxy',
  'kubernetes.resources.read',
];

const ALLOW: PolicyDecision = { result: AuthorizeResult.ALLOW };
const DENY: PolicyDecision = { result: AuthorizeResult.DENY };

/** A cancelled task cancels its operation, which needs no permission of this plugin. */
const CANCEL_TASK = 'scaffolder.task.cancel';

/** Narrows a decision to the tasks that a user has created. */
function onlyOwnTasks(decision: PolicyDecision, user: string): PolicyDecision {
  if (decision.result === AuthorizeResult.DENY) return decision;
  const resourceType = 'scaffolder-task';
  const isOwn = {
    rule: 'IS_TASK_OWNER',
    resourceType,
    params: { createdBy: [user] },
  };
  return {
    result: AuthorizeResult.CONDITIONAL,
    pluginId: 'scaffolder',
    resourceType,
    conditions:
      decision.result === AuthorizeResult.CONDITIONAL
        ? { allOf: [decision.conditions, isOwn] }
        : isOwn,
  };
}

const ENTITY_REF = /^(?:(group|user):)?(?:([\w.-]+)\/)?([\w.@+-]+)$/;

function toGroupRef(text: string): string {
  const [, kind = 'group', namespace = 'default', name] =
    ENTITY_REF.exec(text.trim().toLowerCase()) ?? [];
  if (name) return `${kind}:${namespace}/${name}`;
  throw new Error(
    `adminGroups: ${JSON.stringify(text)} is not a group. Write each as group:<namespace>/<name>.`,
  );
}

/**
 * Creates a permission policy for a Backstage that several teams share.
 *
 * - Owners can view, repair, back up, restore and delete their apps, and read
 *   their logs.
 * - Every user can create apps in `sandboxNamespaces`.
 * - Administrators can do all that for every app, download backups and run the
 *   setup check.
 * - Only its creator and administrators can cancel a scaffolder task.
 *
 * @public
 */
export function createStatefulAppsPolicy(
  options: StatefulAppsPolicyOptions,
): PermissionPolicy {
  const { sandboxNamespaces = [], fallback, allowKubernetesTab } = options;
  // JavaScript callers get no compile error.
  if (fallback !== 'allow-all' && typeof fallback?.handle !== 'function')
    throw new Error(
      "The Stateful apps policy requires the option fallback, which decides the permissions of all other plugins. Pass an instance of your previous policy, or 'allow-all' to allow them for every user.",
    );
  const admins = new Set(options.adminGroups.map(toGroupRef));
  const namespaces = sandboxNamespaces.map(it => it.trim().toLowerCase());
  return {
    async handle(request, user) {
      const { permission } = request;
      const claims = user?.info.ownershipEntityRefs ?? [];
      const isAdmin = claims.some(claim => admins.has(claim.toLowerCase()));
      if (!permission.name.startsWith('stateful-apps.')) {
        const isReserved =
          !allowKubernetesTab &&
          KUBERNETES_PERMISSIONS.includes(permission.name);
        if (isReserved && !isAdmin) return DENY;
        const decision =
          fallback === 'allow-all'
            ? ALLOW
            : await fallback.handle(request, user);
        return permission.name === CANCEL_TASK && user && !isAdmin
          ? onlyOwnTasks(decision, user.info.userEntityRef)
          : decision;
      }
      if (!user) return DENY;
      if (isAdmin) {
        const isKnown = statefulAppsPermissions.some(
          ({ name }) => name === permission.name,
        );
        return isKnown ? ALLOW : DENY;
      }
      const owned = OWNER_PERMISSIONS.find(it => it.name === permission.name);
      if (owned) {
        return createStatefulAppsConditionalDecision(
          owned,
          statefulAppsConditions.isEntityOwner({ claims }),
        );
      }
      if (
        isPermission(permission, statefulAppsAppCreatePermission) &&
        namespaces.length > 0
      ) {
        return createStatefulAppsConditionalDecision(
          permission,
          statefulAppsConditions.inNamespace({ namespaces }),
        );
      }
      return DENY;
    },
  };
}

/**
 * Creates a backend module that registers {@link createStatefulAppsPolicy}.
 * Backstage accepts only one policy, so remove any other policy module, and
 * pass its policy as `fallback`.
 *
 * @public
 */
export function createStatefulAppsPolicyModule(
  options: StatefulAppsPolicyOptions,
): BackendFeature {
  return createBackendModule({
    pluginId: 'permission',
    moduleId: 'stateful-apps-policy',
    register({ registerInit }) {
      registerInit({
        deps: { policy: policyExtensionPoint },
        async init({ policy }) {
          policy.setPolicy(createStatefulAppsPolicy(options));
        },
      });
    },
  });
}
