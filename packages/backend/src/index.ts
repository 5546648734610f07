import { createBackend } from '@backstage/backend-defaults';
import { catalogModuleStatefulAppsAnnotations } from '@stateful-apps/backstage-plugin-catalog-backend-module';
import { createStatefulAppsPolicyModule } from '@stateful-apps/backstage-plugin-node';

const backend = createBackend();

backend.add(import('@backstage/plugin-app-backend'));

backend.add(import('@backstage/plugin-auth-backend'));
backend.add(import('@backstage/plugin-auth-backend-module-guest-provider'));

backend.add(import('@backstage/plugin-catalog-backend'));
backend.add(import('@backstage/plugin-catalog-backend-module-logs'));
backend.add(
  import('@backstage/plugin-catalog-backend-module-scaffolder-entity-model'),
);

backend.add(import('@backstage/plugin-permission-backend'));
backend.add(
  createStatefulAppsPolicyModule({
    // Everyone signs in to this demo as a guest. Never trust guests in production.
    adminGroups: ['group:default/platform-team', 'group:default/guests'],
    sandboxNamespaces: ['lab'],
    fallback: 'allow-all',
  }),
);

backend.add(import('@backstage/plugin-scaffolder-backend'));
backend.add(import('@backstage/plugin-user-settings-backend'));
backend.add(import('@backstage/plugin-notifications-backend'));
backend.add(import('@backstage/plugin-signals-backend'));

backend.add(import('@backstage/plugin-search-backend'));
backend.add(import('@backstage/plugin-search-backend-module-catalog'));

backend.add(import('@backstage/plugin-kubernetes-backend'));

backend.add(
  import('@stateful-apps/backstage-plugin-kubernetes-backend-module'),
);
backend.add(import('@stateful-apps/backstage-plugin-catalog-backend-module'));
backend.add(catalogModuleStatefulAppsAnnotations);
backend.add(import('@stateful-apps/backstage-plugin-backend'));
backend.add(import('@stateful-apps/backstage-plugin-backend-module-etcd'));
backend.add(import('@stateful-apps/backstage-plugin-backend-module-nats'));
backend.add(
  import('@stateful-apps/backstage-plugin-scaffolder-backend-module'),
);

backend.start();
