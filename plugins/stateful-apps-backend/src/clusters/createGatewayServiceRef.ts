import {
  coreServices,
  createServiceFactory,
  createServiceRef,
} from '@backstage/backend-plugin-api';
import { CreateGateway } from '@stateful-apps/backstage-plugin-node';
import { CreateGatewayClient } from '../gateway/CreateGatewayClient';

/** The part of the road to clusters that creates and deletes apps. */
export const createGatewayServiceRef = createServiceRef<CreateGateway>({
  id: 'stateful-apps.create-gateway',
  defaultFactory: async service =>
    createServiceFactory({
      service,
      deps: { auth: coreServices.auth, discovery: coreServices.discovery },
      factory: deps => CreateGatewayClient.create(deps),
    }),
});
