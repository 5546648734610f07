import {
  coreServices,
  createServiceFactory,
  createServiceRef,
} from '@backstage/backend-plugin-api';
import {
  CreateGateway,
  Gateway,
  RepairGateway,
} from '@stateful-apps/backstage-plugin-node';
import { CreateGatewayClient } from './CreateGatewayClient';
import { GatewayClient } from './GatewayClient';
import { RepairGatewayClient } from './RepairGatewayClient';

/** The plugin reads clusters only through this service. */
export const gatewayServiceRef = createServiceRef<Gateway>({
  id: 'stateful-apps.gateway',
  defaultFactory: async service =>
    createServiceFactory({
      service,
      deps: { auth: coreServices.auth, discovery: coreServices.discovery },
      factory: deps => GatewayClient.create(deps),
    }),
});

/** Cluster access for creating and deleting apps. */
export const createGatewayServiceRef = createServiceRef<CreateGateway>({
  id: 'stateful-apps.create-gateway',
  defaultFactory: async service =>
    createServiceFactory({
      service,
      deps: { auth: coreServices.auth, discovery: coreServices.discovery },
      factory: deps => CreateGatewayClient.create(deps),
    }),
});

/** Cluster access for repairs. */
export const repairGatewayServiceRef = createServiceRef<RepairGateway>({
  id: 'stateful-apps.repair-gateway',
  defaultFactory: async service =>
    createServiceFactory({
      service,
      deps: { auth: coreServices.auth, discovery: coreServices.discovery },
      factory: deps => RepairGatewayClient.create(deps),
    }),
});
