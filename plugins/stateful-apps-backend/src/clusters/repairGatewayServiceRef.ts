import {
  coreServices,
  createServiceFactory,
  createServiceRef,
} from '@backstage/backend-plugin-api';
import { RepairGateway } from '@stateful-apps/backstage-plugin-node';
import { RepairGatewayClient } from '../gateway/RepairGatewayClient';

/** The part of the road to clusters that repairs apps. */
export const repairGatewayServiceRef = createServiceRef<RepairGateway>({
  id: 'stateful-apps.repair-gateway',
  defaultFactory: async service =>
    createServiceFactory({
      service,
      deps: { auth: coreServices.auth, discovery: coreServices.discovery },
      factory: deps => RepairGatewayClient.create(deps),
    }),
});
