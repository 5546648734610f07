import { createBackendModule } from '@backstage/backend-plugin-api';
import { policyExtensionPoint } from '@backstage/plugin-permission-node/alpha';
import { StatefulAppsPermissionPolicy } from './StatefulAppsPermissionPolicy';

/** Installs the sample policy in the permission backend. */
export const permissionPolicy = createBackendModule({
  pluginId: 'permission',
  moduleId: 'stateful-apps-policy',
  register({ registerInit }) {
    registerInit({
      deps: { policy: policyExtensionPoint },
      async init({ policy }) {
        policy.setPolicy(new StatefulAppsPermissionPolicy());
      },
    });
  },
});
