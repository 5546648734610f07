export { CreateGatewayClient } from './DefaultCreateGateway';
export { GatewayClient } from './DefaultGateway';
export { RepairGatewayClient } from './DefaultRepairGateway';
export { createGatewayServiceRef } from './createGatewayServiceRef';
export { gatewayServiceRef } from './gatewayServiceRef';
export { repairGatewayServiceRef } from './repairGatewayServiceRef';
export * from './BackupGateway';
