import { createBackendModule } from '@backstage/backend-plugin-api';
import { memberHealthExtensionPoint } from '@stateful-apps/backstage-plugin-node/alpha';
import { detectEtcd } from './detectEtcd';
import { parseEtcd } from './parseEtcd';

/**
 * Reports the roles, lag, quorum and alarms of etcd StatefulSets.
 *
 * @public
 */
export const statefulAppsModuleEtcd = createBackendModule({
  pluginId: 'stateful-apps',
  moduleId: 'etcd',
  register(env) {
    env.registerInit({
      deps: { memberHealth: memberHealthExtensionPoint },
      async init({ memberHealth }) {
        memberHealth.addProvider({
          id: 'etcd',
          // A member rejects requests once it has this many entries left to apply.
          lagLimit: 5000,
          paths: ['/metrics', '/health'],
          detect: detectEtcd,
          parse: parseEtcd,
        });
      },
    });
  },
});
