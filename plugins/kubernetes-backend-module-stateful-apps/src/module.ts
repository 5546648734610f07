import {
  coreServices,
  createBackendModule,
} from '@backstage/backend-plugin-api';
import {
  KubernetesRouterExtensionPoint,
  kubernetesRouterExtensionPoint,
  KubernetesRouterFactory,
} from '@backstage/plugin-kubernetes-node';
import { FaultBoundary } from '@stateful-apps/backstage-plugin-common/internal';
import PromiseRouter from 'express-promise-router';
import { createGatewayRouter } from './router';

/**
 * Takes the Kubernetes plugin's only router slot. Throws, with the fix, if
 * another module has it.
 */
function claimRouterSlot(
  slot: KubernetesRouterExtensionPoint,
  factory: KubernetesRouterFactory,
): void {
  try {
    slot.addRouter(factory);
  } catch (error) {
    throw new Error(
      "Another module already uses the Kubernetes plugin's only router slot. Remove the stateful-apps module from the backend. In the other module's router factory, mount createGatewayRouter from @stateful-apps/backstage-plugin-kubernetes-backend-module before that module's own routes.",
      { cause: error },
    );
  }
}

/**
 * The Kubernetes plugin module through which the stateful apps backend reaches
 * clusters. It takes that plugin's only router slot, and keeps the default
 * routes.
 *
 * @public
 */
export const kubernetesModuleStatefulApps = createBackendModule({
  pluginId: 'kubernetes',
  moduleId: 'stateful-apps',
  register(reg) {
    reg.registerInit({
      deps: {
        slot: kubernetesRouterExtensionPoint,
        config: coreServices.rootConfig,
        logger: coreServices.logger,
        auth: coreServices.auth,
        httpAuth: coreServices.httpAuth,
        auditor: coreServices.auditor,
        lifecycle: coreServices.lifecycle,
      },
      async init({ slot, ...services }) {
        new FaultBoundary(services).attempt('plugin', () =>
          claimRouterSlot(slot, ({ getDefault, ...kubernetes }) => {
            const router = PromiseRouter();
            router.use(createGatewayRouter({ ...services, ...kubernetes }));
            router.use(getDefault());
            return router;
          }),
        );
      },
    });
  },
});
