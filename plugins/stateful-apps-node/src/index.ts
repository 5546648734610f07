export {
  type BackupStore,
  type BackupStoreExtensionPoint,
  backupStoreExtensionPoint,
} from './backupStore';
export { VERDICT_TOPIC, type VerdictEvent } from './events';
/** @internal */
export { sealed, unsealed } from './gateway/checksum';
export type {
  AccessAttributes,
  ContainerOperation,
  ContainerRequest,
  ContainerResult,
  CreateGateway,
  ExpiringToken,
  Gateway,
  GatewayCluster,
  GatewayListOptions,
  GatewayObjectRef,
  GatewaySelectors,
  GatewayWatchOptions,
  MemberOperation,
  MemberOutcome,
  MemberRequest,
  MemberResponse,
  PodLogRequest,
  WritableResource,
} from './gateway/Gateway';
export { GatewayError, type GatewayErrorReason } from './gateway/GatewayError';
/** @internal */
export { outcomeUnknown } from './gateway/GatewayError';
/** @internal */
export {
  gatewayErrorBody,
  gatewayErrorOf,
  packOutcomes,
  unpackOutcomes,
} from './gateway/outcomes';
/** @internal */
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
  WEAK_TOKEN,
  type RegisteredAgent,
  type RepairGateway,
  type RepairObjectRef,
  type RepairResource,
  type RepairTarget,
  type RestoreFacts,
  type ServerCommand,
  type ServerContent,
} from './gateway/RepairGateway';
/** @internal */
export {
  REPAIR_RESOURCES,
  type RepairResourceDefinition,
  type RepairResourceVerb,
} from './gateway/repairResources';
/** @internal */
export {
  GATEWAY_ROUTES,
  gatewayRoute,
  type GatewayRouteName,
} from './gateway/routes';
export {
  WRITABLE_RESOURCES,
  type WritableResourceDefinition,
  type WritableResourceVerb,
} from './gateway/writableResources';
export {
  type AppResource,
  type AppResourceQuery,
  createStatefulAppsConditionalDecision,
  inCluster,
  inNamespace,
  isEntityOwner,
  statefulAppResourceRef,
  statefulAppsConditions,
  statefulAppsPermissionRules,
} from './permissions';
export {
  createStatefulAppsPolicy,
  createStatefulAppsPolicyModule,
  type StatefulAppsPolicyOptions,
} from './policy';
export { statefulAppsServiceRef } from './service/StatefulAppsHttpClient';
export type {
  BackupsService,
  ListAppsQuery,
  RestoreTestsService,
  StatefulAppsService,
} from './service/StatefulAppsService';
/** @internal */
export { KEEP_ALIVE_HEADER } from './gateway/protocol';
/** @internal */
export { retryThrottled } from './retryThrottled';
