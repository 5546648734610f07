export { kubernetesModuleStatefulApps as default } from './module';
export { createGatewayRouter, type GatewayRouterOptions } from './router';
