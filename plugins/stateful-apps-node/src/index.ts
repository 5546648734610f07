export {
  type BackupStore,
  type BackupStoreExtensionPoint,
  backupStoreExtensionPoint,
} from './backupStore';
export { VERDICT_TOPIC, type VerdictEvent } from './events';
export type {
  AccessAttributes,
  ContainerOperation,
  ContainerRequest,
  ContainerResult,
  CreateGateway,
  Gateway,
  GatewayCluster,
  GatewayListOptions,
  GatewayObjectRef,
  GatewayWatchOptions,
  MemberOperation,
  MemberOutcome,
  MemberRequest,
  MemberResponse,
  PodLogRequest,
  WritableResource,
} from './gateway/Gateway';
export { GatewayError, type GatewayErrorReason } from './gateway/GatewayError';
export { gatewayErrorBody } from './gateway/gatewayErrorBody';
export { gatewayErrorOf } from './gateway/gatewayErrorOf';
export { outcomeUnknown } from './gateway/outcomeUnknown';
export { packOutcomes } from './gateway/packOutcomes';
export {
  GATEWAY_HEADER,
  GATEWAY_PATH,
  GATEWAY_SUBJECT,
  type GatewayErrorBody,
  type SnapshotHead,
} from './gateway/protocol';
export {
  type KeyWrite,
  NO_TOKEN,
  type RegisteredAgent,
  type RepairGateway,
  type RepairObjectRef,
  type RepairResource,
  type RepairTarget,
  type RestoreFacts,
  type ServerCommand,
  type ServerContent,
} from './gateway/RepairGateway';
export {
  REPAIR_RESOURCES,
  type RepairResourceDefinition,
  type RepairResourceVerb,
} from './gateway/repairResources';
export { sealed } from './gateway/sealed';
export { unpackOutcomes } from './gateway/outcomes';
export { unsealed } from './gateway/checksum';
export {
  WRITABLE_RESOURCES,
  type WritableResourceDefinition,
  type WritableResourceVerb,
} from './gateway/writableResources';
export type { AppResource } from './permissions/AppResource';
export type { AppResourceQuery } from './permissions/AppResourceQuery';
export {
  createStatefulAppsConditionalDecision,
  statefulAppsConditions,
} from './permissions';
export { inCluster } from './permissions/inCluster';
export { inNamespace } from './permissions/inNamespace';
export { isEntityOwner } from './permissions/isEntityOwner';
export { statefulAppResourceRef } from './permissions/statefulAppResourceRef';
export { statefulAppsPermissionRules } from './permissions/statefulAppsPermissionRules';
export type { BackupsService } from './service/BackupsService';
export type {
  ListAppsQuery,
  StatefulAppsService,
} from './service/StatefulAppsService';
export { statefulAppsServiceRef } from './service/statefulAppsServiceRef';
