import { PermissionsRegistryService } from '@backstage/backend-plugin-api';
import { PolicyDecision } from '@backstage/plugin-permission-common';
import { createConditionAuthorizer } from '@backstage/plugin-permission-node';
import {
  statefulAppsPermissions,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import {
  AppResource,
  statefulAppResourceRef,
  statefulAppsPermissionRules,
} from '@stateful-apps/backstage-plugin-node';
import { AppStore } from '../state/AppStore';
import { AppOwners } from '../auth/owners';

/** Applies a decision to one app. */
export type AppMatcher = (
  decision: PolicyDecision,
  resource: AppResource | undefined,
) => boolean;

/** Registers apps as what policies can decide on. */
export function registerApps(options: {
  store: AppStore;
  owners: AppOwners;
  permissionsRegistry: PermissionsRegistryService;
}): AppMatcher {
  const { store, owners, permissionsRegistry } = options;
  permissionsRegistry.addResourceType({
    resourceRef: statefulAppResourceRef,
    permissions: statefulAppsPermissions,
    rules: Object.values(statefulAppsPermissionRules),
    getResources: async refs => {
      const records = new Map(
        [...store.records()].map(it => [stringifyAppRef(it.view.ref), it]),
      );
      const found = refs.map(ref => records.get(ref));
      await owners.load(found);
      return found.map<AppResource | undefined>(
        it => it && { ref: it.view.ref, owners: owners.of(it) },
      );
    },
  });
  return createConditionAuthorizer(
    permissionsRegistry.getPermissionRuleset(statefulAppResourceRef),
  );
}
