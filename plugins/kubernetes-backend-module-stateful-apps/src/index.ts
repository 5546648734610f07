export { kubernetesModuleStatefulApps as default } from './module';
export { createGatewayRouter } from './router';
export type { GatewayRouterOptions } from './router';
