export { DefaultCreateGateway } from './DefaultCreateGateway';
export { DefaultGateway } from './DefaultGateway';
export { DefaultRepairGateway } from './DefaultRepairGateway';
export { createGatewayServiceRef } from './createGatewayServiceRef';
export { gatewayServiceRef } from './gatewayServiceRef';
export { repairGatewayServiceRef } from './repairGatewayServiceRef';
export * from './BackupGateway';
