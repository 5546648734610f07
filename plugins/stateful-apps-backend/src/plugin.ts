import { createBackendPlugin } from '@backstage/backend-plugin-api';
import {
  FaultBoundary,
  overriddenSettings,
  preferOwnSettings,
} from '@stateful-apps/backstage-plugin-common/internal';
import {
  BackupStore,
  backupStoreExtensionPoint,
} from '@stateful-apps/backstage-plugin-node';
import { memberHealthExtensionPoint } from '@stateful-apps/backstage-plugin-node/alpha';
import { AppType } from './auth/AppType';
import { DEPENDENCIES } from './context/dependencies';
import { systemClock } from './lib/clock';
import { StartupRetry } from './lib/database/StartupRetry';
import { Teardown } from './lib/Teardown';
import { MemberHealthProviders } from './probe/MemberHealthProviders';
import { start } from './start';
import { superviseStartup } from './superviseStartup';

/**
 * Watches the StatefulSets of every cluster of the Kubernetes plugin and
 * serves their live state at `/api/stateful-apps`. If enabled, it also creates,
 * deletes, repairs and backs up apps.
 *
 * @public
 */
export const statefulAppsPlugin = createBackendPlugin({
  pluginId: 'stateful-apps',
  register(env) {
    let backupStore: BackupStore | undefined;
    env.registerExtensionPoint(backupStoreExtensionPoint, {
      setStore(store) {
        if (backupStore) {
          throw new Error(
            'A backup store is already set. Install only one module that calls setStore.',
          );
        }
        backupStore = store;
      },
    });

    const memberHealth = new MemberHealthProviders();
    env.registerExtensionPoint(memberHealthExtensionPoint, memberHealth);

    env.registerInit({
      deps: DEPENDENCIES,
      async init(given) {
        const warn = (message: string) => given.logger.warn(message);
        overriddenSettings(given.config).forEach(warn);
        const config = preferOwnSettings(given.config, warn);
        const deps = { ...given, config };
        const boundary = new FaultBoundary(deps);
        const retry = new StartupRetry(deps);
        const teardown = new Teardown(systemClock, deps.logger);
        const appType = new AppType(deps.permissionsRegistry);
        const parts = { boundary, teardown, retry, appType };
        const started = start(deps, { ...parts, backupStore, memberHealth });
        await superviseStartup(deps, started, parts);
      },
    });
  },
});
