import { coreServices } from '@backstage/backend-plugin-api';
import { catalogServiceRef } from '@backstage/plugin-catalog-node';
import { eventsServiceRef } from '@backstage/plugin-events-node';
import { notificationService } from '@backstage/plugin-notifications-node';
import { actionsRegistryServiceRef } from './actionsRegistry';
import { metricsServiceRef } from './metricsService';
import { backupGatewayServiceRef } from '../gateway/BackupGatewayClient';
import {
  createGatewayServiceRef,
  gatewayServiceRef,
  repairGatewayServiceRef,
} from '../gateway/serviceRefs';
import { setupGatewayServiceRef } from '../gateway/SetupGatewayClient';
import { clockServiceRef } from '../lib/clock';

/** The services that the plugin uses. */
export const DEPENDENCIES = {
  actions: actionsRegistryServiceRef,
  auditor: coreServices.auditor,
  auth: coreServices.auth,
  backupGateway: backupGatewayServiceRef,
  catalog: catalogServiceRef,
  clock: clockServiceRef,
  config: coreServices.rootConfig,
  createGateway: createGatewayServiceRef,
  database: coreServices.database,
  discovery: coreServices.discovery,
  events: eventsServiceRef,
  gateway: gatewayServiceRef,
  httpAuth: coreServices.httpAuth,
  httpRouter: coreServices.httpRouter,
  lifecycle: coreServices.lifecycle,
  logger: coreServices.logger,
  metrics: metricsServiceRef,
  notifications: notificationService,
  permissions: coreServices.permissions,
  permissionsRegistry: coreServices.permissionsRegistry,
  repairGateway: repairGatewayServiceRef,
  scheduler: coreServices.scheduler,
  setupGateway: setupGatewayServiceRef,
  userInfo: coreServices.userInfo,
};

export type Dependencies = {
  [Name in keyof typeof DEPENDENCIES]: (typeof DEPENDENCIES)[Name]['T'];
};
