/**
 * The domain model of stateful apps: facts from Kubernetes and from probes, and
 * the conclusions drawn from them. Pure: no I/O and no clock.
 *
 * @packageDocumentation
 */

/* eslint max-lines: off -- This file only lists exports. */
export { advise, countAdvice } from './advise/advise';
export {
  ANNOTATION_ACCEPTED_LOSS,
  ANNOTATION_BACKUP_SCHEDULE,
  ANNOTATION_CATALOG_INFO,
  ANNOTATION_CONTAINER,
  ANNOTATION_CREATED_BY,
  ANNOTATION_DATA_VOLUMES,
  ANNOTATION_DISMISSED_RECOMMENDATIONS,
  ANNOTATION_ENTITY,
  ANNOTATION_EXPECTED_OWNER,
  ANNOTATION_KIND,
  ANNOTATION_MACHINES_OFF,
  ANNOTATION_OWNER,
  ANNOTATION_PORT,
  ANNOTATION_SAME_PAGE,
  ANNOTATION_SNAPSHOTS,
  ANNOTATION_SOURCE_PAUSED,
  ANNOTATION_STATEFULSET,
  ANNOTATION_WEB_PATH,
  KUBERNETES_CLUSTER_ANNOTATION,
  KUBERNETES_ID_ANNOTATION,
  KUBERNETES_LABEL_SELECTOR_ANNOTATION,
  KUBERNETES_NAMESPACE_ANNOTATION,
  LABEL_ENTITY,
  LABEL_GOSSIP_KEY,
  LABEL_HELD,
  LABEL_INSTANCE,
  LABEL_MANAGED_BY,
  MANAGED_BY,
} from './annotations';
/** @internal */
export {
  ANNOTATION_PREPARED_FOR,
  ANNOTATION_RECREATION,
  ANNOTATION_UPDATE_STRATEGY,
} from './annotations';
/** @internal */
export { ApiClient, repairPlanQuery } from './api/ApiClient';
/** @internal */
export {
  type ApiRequest,
  type ApiResponse,
  type ApiRoute,
  type ApiRouteOf,
  type ApiStatus,
  APP_PATH,
} from './api/routes';
export { assessApp } from './assess/assessApp';
export { nextRaftRecord } from './assess/consul/history/nextRaftRecord';
export { compareServerViews } from './assess/consul/serverViews/compareServerViews';
export { completedSet } from './assess/createContext';
export { type NextHistory, nextHistory } from './assess/history';
export { replacementView } from './assess/identityViews';
export { knownAsOf } from './assess/knownAsOf';
export { takesPods } from './assess/placement';
/** @internal */
export { clientAddress, describeAddress } from './create/address';
/** @internal */
export {
  type DefaultImages,
  readDefaultImages,
  withDefaultImages,
} from './create/defaultImages';
/** @internal */
export {
  changesPods,
  fitManifests,
  fitRequest,
  replicasOf,
  setOf,
} from './create/existing/fitToApp';
/** @internal */
export { type ExistingApp, readOptions } from './create/existing/readOptions';
/** @internal */
export {
  minQuorumWarnings,
  missingPages,
  resolveUpdate,
} from './create/existing/resolveUpdate';
/** @internal */
export { correctedPods, shrinksFirst } from './create/preflight/changes';
/** @internal */
export { appliedOptions } from './create/preflight/rerun';
/** @internal */
export {
  parseImage,
  resolveImage,
  whyNotVersionStep,
} from './members/consul/versionStep';
/** @internal */
export { consulImage } from './repair/judge/downgrade';
/** @internal */
export { isPaced, pausePatch } from './repair/operations/pacedRollout';
export {
  type SentAppView,
  type SentIdentityView,
  sentView,
  type SentVolumeView,
  wholeView,
} from './assess/sentView';
export { summarizeApp } from './assess/summarizeApp';
export { THRESHOLDS } from './assess/thresholds';
/** @internal */
export { compareState, withoutNames } from './backups/compareState';
/** @internal */
export { describeChanges, listSome } from './backups/describeChanges';
/** @internal */
export { changes as recordChanges } from './backups/diff';
/** @internal */
export {
  type CatalogEntry,
  type NamedDigest,
  type SnapshotState,
} from './backups/SnapshotState';
export {
  compareRestored,
  diffKeys,
  type KeySelection,
  type RecordDigest,
  type RestoreComparison,
  type SnapshotDigest,
} from './backups/diff';
/** @internal */
export {
  lossBeforeBackup,
  recoveryOffer,
  survivingServers,
} from './backups/loss';
/** @internal */
export { NO_SIDECARS } from './repair/noSidecars';
/** @internal */
export { parseDuration } from './input/duration';
/** @internal */
export { isAgeUnknown } from './backups/backupTime';
/** @internal */
export { backupBeforeDrop } from './backups/keyDrops';
/** @internal */
export { findMissingData } from './backups/missingData';
/** @internal */
export { isForeignBackup } from './backups/ownership';
export { expiredBackups, type RetentionPolicy } from './backups/retention';
export { type BackupSchedule, parseBackupSchedule } from './backups/schedule';
/** @internal */
export { backupStatusOf, nextBackupAttempt } from './backups/schedule';
export { buildApp } from './create/buildApp';
export { buildSecret } from './create/buildObjects';
export { buildConsulApp } from './create/consul/buildConsulApp';
export { formatMembers } from './create/consul/formatMembers';
export {
  type ConsulChoices,
  resolveConsulOptions,
} from './create/consul/options';
export { reloadCommand } from './create/consul/secrets';
export { describedEntity } from './create/describedEntity';
export { diffObject } from './create/diff';
export { checkGitRef, checkGitRepository } from './create/input/checkGit';
export { checkHtml } from './create/input/checkHtml';
export {
  checkAppName,
  checkEntityRef,
  checkNamespaceName,
  checkObjectName,
} from './create/input/checkNames';
export {
  checkImageReference,
  checkQuantity,
  checkTopologyKey,
} from './create/input/checkPodSettings';
export {
  consulInputSchema,
  nginxInputSchema,
} from './create/input/inputSchemas';
export {
  parseConsulInput,
  parseCreateAppRequest,
  parseNginxInput,
} from './create/input/parse';
export { type AppSubject, readAppSubject } from './create/input/readAppSubject';
export { createAppRequestSchema } from './create/input/requestSchema';
export type {
  ClaimInput,
  ConsulInput,
  CreateInput,
  NginxInput,
} from './create/input/types';
export { keepClaimTemplates } from './create/keepClaimTemplates';
export {
  type AppManifests,
  type KubernetesObject,
  LABEL_NAME,
  type NamedObject,
  type SecretNeed,
  type SecretObject,
} from './create/manifests';
export { buildNginxApp } from './create/nginx/buildNginxApp';
export { type NginxChoices, resolveNginxOptions } from './create/nginx/options';
export {
  commonOwnership,
  ORIGIN_PREFIX,
  type Ownership,
  readOwnership,
} from './create/ownership';
export { assessPreflight } from './create/preflight/assessPreflight';
export { judgedVersion } from './create/preflight/changes';
export {
  afterRefusal,
  isOurs,
  nameObject,
} from './create/preflight/existingObjects';
export {
  listNeededObjects,
  listNeededRights,
} from './create/preflight/permissions';
export { type NeededRight } from './create/preflight/PreflightFacts';
export type {
  AdmissionFacts,
  AdmissionResult,
  CatalogFacts,
  Known,
  PreflightFacts,
  StandingObject,
  TriedChange,
} from './create/preflight/PreflightFacts';
export {
  type AppProgress,
  describeProgress,
  type IdentityProgress,
  type ProgressStep,
  type StepProgress,
} from './create/progress';
export { type RenderedFile, renderYaml } from './create/render';
export {
  pointBackCommand,
  pointsBackAt,
  splitEntityRefs,
} from './entities/entityLink';
export {
  type ParsedStatefulSetAnnotation,
  parseStatefulSetAnnotation,
  type StatefulSetReference,
} from './entities/parseStatefulSetAnnotation';
export { appPagePath, type EntityPaths, entityPaths } from './entities/paths';
export {
  type EntityLike,
  findAnnotationErrors,
} from './entities/readAnnotations';
export {
  type EntityApps,
  explainMissingApps,
  selectAppsForEntity,
  type StatefulSetCandidate,
} from './entities/selectAppsForEntity';
/** @internal */
export { barePodQueries, type PodQuery } from './entities/podQueries';
/** @internal */
export {
  causesInLog,
  causesInProbes,
  type SuspectLog,
  suspectLogs,
} from './assess/causes/sightings';
/** @internal */
export { assessWithClock } from './assess/assessApp';
/** @internal */
export { nextLineage } from './assess/consul/history/nextLineage';
/** @internal */
export { RENEWAL_MS } from './assess/consul/certificates';
/** @internal */
export { certificateNotice } from './notices';
/** @internal */
export { needsNormalEvents } from './assess/needsNormalEvents';
export { explainApp, type ExplainedApp } from './explainApp';
export {
  APP_SORT_KEYS,
  type AppSortKey,
  appSortValue,
  compareApps,
  hasNoRecentBackup,
  isDataAtRisk,
} from './fleet/query';
export { drainOrder } from './forecast/drainOrder';
export { forecast } from './forecast/forecast';
export {
  type ConfigProblem,
  describeConfigProblems,
  findConfigProblems,
} from './input/configProblems';
/** @internal */
export { isCredentialContent, parseCredential } from './input/credentialText';
export {
  matchesNamespace,
  namespaceEntryType,
  parseNamespaceList,
} from './input/namespaces';
export { didYouMean, normalizeQuantity, splitList } from './input/text';
export { consulDetector } from './kubernetes/detect/consul/detector';
export { APP_DETECTORS, detectApp } from './kubernetes/detect/detectApp';
export type { MemberDetector } from './kubernetes/detect/providers';
export type {
  AppDetector,
  ProbeQuestion,
  TemplateContainer,
  TemplateProbe,
} from './kubernetes/detect/templateContainer';
export { webDetector } from './kubernetes/detect/web';
export { parseQuantity } from './kubernetes/parseQuantity';
export { projectObject } from './kubernetes/projectObject';
export { resolveNodeAffinity } from './kubernetes/resolveNodeAffinity';
export {
  matchesLabels,
  type ParsedLabelSelector,
  parseLabelSelector,
} from './lib/labels';
export { shellCommand } from './lib/shell';
export { cleanText, escapeMarkdown } from './lib/text';
export {
  type HeldLogEntry,
  insertLogEntries,
  type LogSource,
  logSourcesOf,
  parseLogLine,
  releaseLogEntries,
  whyContainerEnded,
} from './logs';
export { CONSUL_ENDPOINTS } from './members/consul/CONSUL_ENDPOINTS';
export type { ConsulOperation } from './members/consul/ConsulOperation';
export {
  type ConsulAnswer,
  type ConsulAnswerFacts,
  parseConsulAnswer,
} from './members/consul/parseConsulAnswer';
export type { MemberParser } from './members/provider';
/** @internal */
export { parseMemberAnswers } from './members/provider';
export {
  isWebPath,
  parseWebPage,
  type WebAnswer,
  type WebAnswerFacts,
} from './members/web';
/** @internal */
export { aboutText } from './assess/volumes/wording';
export * from './model';
export {
  type NextNotice,
  nextNotice,
  type Notice,
  type NoticeCase,
} from './notices';
export {
  RESOURCE_TYPE_STATEFUL_APP,
  statefulAppsAppCreatePermission,
  statefulAppsAppDeletePermission,
  statefulAppsAppReadPermission,
  statefulAppsBackupCreatePermission,
  statefulAppsBackupRehearsePermission,
  statefulAppsBackupRestorePermission,
  statefulAppsDiagnosticsReadPermission,
  statefulAppsPermissions,
  statefulAppsRepairExecutePermission,
  statefulAppsSetupCheckPermission,
  statefulAppsSnapshotDownloadPermission,
} from './permissions';
export { whyNoConsent } from './repair/consent';
export {
  canGoWithoutToken,
  CONSUL_RIGHTS,
  type ConsulRight,
  consulRightsOf,
  usesAcls,
} from './repair/consul/aclPermissions';
/** @internal */
export {
  type DeadNode,
  findDeadNodes,
  isSameGossipPool,
  type NodesAndMembers,
} from './repair/restore/deadNodes';
/** @internal */
export {
  DEFAULT_KEY_LIMITS,
  fitsInUrl,
  type KeyLimits,
  operationBytes,
  whyNotWritable,
} from './repair/restore/keyWrites';
/** @internal */
export {
  findLeftovers,
  isServed,
  type Leftovers,
} from './repair/restore/leftovers';
/** @internal */
export {
  memoryToRestore,
  memoryToWrite,
  oomKilledSince,
  type ServerMemory,
  whyMemoryIsShort,
  withMemoryCheck,
} from './repair/restore/memory';
/** @internal */
export { RECOVERY_GUIDE_URL } from './repair/consul/recoveryGuide';
export { nodesToHear } from './repair/consul/facts/gatherRepairFacts';
export { lossOfRun } from './repair/dataLoss';
export { describeRun, nameRepair } from './repair/describeRun';
export { nextMove } from './repair/nextMove';
export { offerRepairs } from './repair/offerRepairs';
export { offerVolumeOperations } from './repair/volumes/offerVolumeOperations';
/** @internal */
export { revisionToStart } from './repair/revisionToStart';
export { planRepair } from './repair/planRepair';
export { planRestore } from './repair/restore/planRestore';
export { isForwardOnly } from './repair/transitions/progress';
/** @internal */
export {
  type AccessRules,
  accessScope,
  type NamespaceOwners,
  ownersOfNamespace,
  parseAccessRules,
  parseNamespaceOwners,
} from './input/accessRules';
/** @internal */
export { connectCommand } from './lib/connectCommand';
/** @internal */
export { grantFix } from './setup/grantFix';
/** @internal */
export { assessSetup } from './setup/assessSetup';
/** @internal */
export type {
  SetupAppFacts,
  SetupClusterFacts,
  SetupConsulToken,
  SetupConsulTokens,
  SetupCredentialFacts,
  SetupFacts,
  SetupFailure,
  SetupPodRequest,
  SetupTrial,
} from './setup/facts';
/** @internal */
export type { SetupCredential } from './setup/grants';
/** @internal */
export { planSetupAccess, type SetupScope } from './setup/planAccess';
/** @internal */
export { describeExpiry } from './setup/tokenExpiry';
export {
  type Action,
  describeAction,
  describeRepair,
} from './timeline/describeAction';
export { type NextTimeline, nextTimeline } from './timeline/nextTimeline';
export type { TimelineChange, TimelineMarks } from './timeline/Track';
/** @internal */
export {
  describeDeletedSet,
  setNameOfClaim,
} from './assess/volumes/deletedSets';
/** @internal */
export { appUidOf } from './lib/appUid';
/** @internal */
export { preparedClaim, recreatedManifest } from './repair/volumes/manifests';
/** @internal */
export type { SetManifest } from './repair/volumes/manifests';
/** @internal */
export { withoutStoredOutput } from './lib/containerOutput';
/** @internal */
export type { Assessment } from './assess/assessApp';
/** @internal */
export { type Activity, selectRuns } from './repair/status/activity';
/** @internal */
export { withOperation } from './repair/status/withOperation';
/** @internal */
export {
  suggestAfterRun,
  suggestForStatus,
  withWaysForward,
} from './repair/status/suggestions';
/** @internal */
export { namedClaims } from './assess/volumes/sharedVolumes';
/** @internal */
export { isOfEarlierApp, setNameOf } from './assess/volumes/snapshots';
/** @internal */
export { hasSingleCopy } from './advise/advise';
/** @internal */
export { maySelect } from './assess/replication/selectors';
/** @internal */
export { canMove, findSiblings } from './assess/replication/siblings';
/** @internal */
export {
  countOutcomes,
  describeCoverage,
  forecastSortKey,
  worseOutcome,
} from './forecast/cluster';
/** @internal */
export { describeUnaffected, selectNodes } from './forecast/selectNodes';
/** @internal */
export { isReady } from './assess/identityState';
/** @internal */
export {
  type BorrowedField,
  type ManagedMeta,
  recordManagers,
  returnField,
  returnTemplate,
} from './repair/fieldManagers';
/** @internal */
export { awaitsHandBack } from './repair/volumes/storageSteps';
/** @internal */
export { configCheckSpec, readConfigCheck } from './repair/configCheck';
/** @internal */
export { classifyAdmission } from './kubernetes/admission';
/** @internal */
export { ANNOTATION_FIELD_MANAGERS } from './annotations';
