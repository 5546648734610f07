// What this project's own packages need beyond index.ts. Any release may change it.
// The tag on each statement keeps it out of the published types and the API report.

/* eslint max-lines: off -- This file only lists exports. */
/** @internal */
export {
  dueProblems,
  hasEnded,
  type ProblemKind,
  seriousProblems,
  unownedNotice,
  unownedRecovery,
  type WaitingProblem,
} from './adminNotices';
/** @internal */
export { advise, overviewOf } from './advise/advise';
/** @internal */
export {
  NO_SNAPSHOT_CRDS,
  toolEvidenceLeftMs,
} from './assess/protection/snapshotEvidence';
/** @internal */
export {
  ANNOTATION_FIELD_MANAGERS,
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
/** @internal */
export {
  assessApp,
  type Assessment,
  assessWithClock,
} from './assess/assessApp';
/** @internal */
export {
  causesInLog,
  causesInProbes,
  type SuspectLog,
  suspectLogs,
} from './assess/causes/sightings';
/** @internal */
export { isDataQueried } from './assess/checked';
/** @internal */
export { RENEWAL_MS } from './assess/consul/certificates';
/** @internal */
export {
  chartAccessFix,
  emptyClusterFix,
  lastRecoveryCheck,
} from './assess/consul/chartAccess';
/** @internal */
export { isConsulChart } from './assess/consul/helmChart';
/** @internal */
export { nextLineage } from './assess/consul/history/nextLineage';
/** @internal */
export { nextRaftRecord } from './assess/consul/history/nextRaftRecord';
/** @internal */
export { compareServerViews } from './assess/consul/serverViews/compareServerViews';
/** @internal */
export { completedSet, createContext } from './assess/createContext';
/** @internal */
export { nextHistory } from './assess/history/history';
/** @internal */
export { knownAsOf } from './assess/history/knownAsOf';
/** @internal */
export { isReady, isReturning } from './assess/identityState';
/** @internal */
export { nextMemberRecord } from './assess/members/nextMemberRecord';
/** @internal */
export { needsNormalEvents } from './assess/needsNormalEvents';
/** @internal */
export { takesPods } from './assess/placement/placement';
/** @internal */
export { fittingNodes } from './assess/placement/scheduler';
/** @internal */
export { maySelect, selects } from './assess/replication/selectors';
/** @internal */
export {
  canMove,
  findSiblings,
  GROUP_LABELS,
} from './assess/replication/siblings';
/** @internal */
export { describeStopping } from './assess/rollout/describeStopping';
/** @internal */
export { markedSource } from './assess/source/findSource';
/** @internal */
export { THRESHOLDS } from './assess/thresholds';
/** @internal */
export { replacementView } from './assess/views/identityViews';
/** @internal */
export { sentView } from './assess/views/sentView';
/** @internal */
export { detailsOf, summarizeApp } from './assess/views/summarizeApp';
/** @internal */
export {
  type ClaimRecord,
  findReplacedClaims,
  isRecordExpired,
  nextClaimRecord,
} from './assess/volumes/claimRecord';
/** @internal */
export { hasDataOnClaim } from './assess/volumes/dataLocation';
/** @internal */
export {
  hasUnlocatedData,
  outlivesItsPod,
} from './assess/volumes/dataSurvival';
/** @internal */
export {
  describeDeletedSet,
  setNameOfClaim,
} from './assess/volumes/deletedSets';
/** @internal */
export { namedClaims } from './assess/volumes/sharedVolumes';
/** @internal */
export { isOfEarlierApp, setNameOf } from './assess/volumes/snapshots';
/** @internal */
export { USAGE_LAG_MS } from './assess/volumes/usage';
/** @internal */
export { aboutText, isWithinHour } from './assess/volumes/wording';
/** @internal */
export { nominatedNode } from './assess/waits/findWait';
/** @internal */
export { judgePodStart } from './assess/waits/temporaryPod';
/** @internal */
export { isAgeUnknown } from './backups/backupTime';
/** @internal */
export { compareState, withoutNames } from './backups/compareState';
/** @internal */
export { backupToRestore, defaultBackup } from './backups/defaultBackup';
/** @internal */
export { describeChanges, listSome } from './backups/describeChanges';
/** @internal */
export {
  changes as recordChanges,
  compareRestored,
  diffKeys,
  type RecordDigest,
  type SnapshotDigest,
} from './backups/diff';
/** @internal */
export { withGracePeriod } from './backups/gracePeriod';
/** @internal */
export { backupBeforeDrop } from './backups/keyDrops';
/** @internal */
export { lacksLostData, recoveryOffer, survivingServers } from './backups/loss';
/** @internal */
export { isDuringLoss, lossBeforeBackup } from './backups/lossBeforeBackup';
/** @internal */
export { findMissingData } from './backups/missingData';
/** @internal */
export { isForeignBackup } from './backups/ownership';
/** @internal */
export {
  expiredBackups,
  type RetentionPolicy,
  type RetentionTiers,
} from './backups/retention';
/** @internal */
export {
  type BackupSchedule,
  backupStatusOf,
  nextBackupAttempt,
  parseBackupSchedule,
} from './backups/schedule';
/** @internal */
export { hasSlot, SNAPSHOT_SLOTS } from './backups/slots';
/** @internal */
export type {
  CatalogEntry,
  NamedDigest,
  SnapshotState,
} from './backups/SnapshotState';
/** @internal */
export { addMetadata } from './create/addedMetadata';
/** @internal */
export { clientAddress, describeAddress } from './create/address';
/** @internal */
export { buildSecret } from './create/buildObjects';
/** @internal */
export {
  defaultsFor,
  recordDefaults,
  recordedDefaults,
  withDefaults,
} from './create/companyDefaults';
/** @internal */
export { clientAccessScript } from './create/consul/clientAccess';
/** @internal */
export { formatMembers } from './create/consul/formatMembers';
/** @internal */
export { reloadCommand } from './create/consul/secrets';
/** @internal */
export {
  DEFAULT_IMAGES,
  type DefaultImages,
  readDefaultImages,
  withDefaultImages,
} from './create/defaultImages';
/** @internal */
export { describedEntity } from './create/describedEntity';
/** @internal */
export { diffObject } from './create/diff';
/** @internal */
export {
  changesPods,
  fitManifests,
  fitRequest,
  replicasOf,
  setOf,
  spareFilledVolumes,
} from './create/existing/fitToApp';
/** @internal */
export { keepOmitted, keepOmittedOfApp } from './create/existing/keepOmitted';
/** @internal */
export {
  describeKeptApp,
  filledClaims,
  type KeptApp,
  markClaims,
  UNRECORDED_CONSUL_IMAGE,
} from './create/existing/keptClaims';
/** @internal */
export { type ExistingApp, readOptions } from './create/existing/readOptions';
/** @internal */
export {
  minQuorumWarnings,
  missingPages,
  resolveUpdate,
  whyNotApplied,
} from './create/existing/resolveUpdate';
/** @internal */
export { checkGitRef, checkGitRepository } from './create/input/checkGit';
/** @internal */
export {
  checkEntityRef,
  checkNamespaceName,
  checkObjectName,
} from './create/input/checkNames';
/** @internal */
export { checkPages } from './create/input/checkPages';
/** @internal */
export {
  checkImageReference,
  checkQuantity,
  checkSize,
} from './create/input/checkPodSettings';
/** @internal */
export {
  convertInput,
  convertSettings,
  isBlank,
} from './create/input/convertInput';
/** @internal */
export {
  consulInputSchema,
  nginxInputSchema,
} from './create/input/inputSchemas';
/** @internal */
export { parseCreateAppRequest } from './create/input/parse';
/** @internal */
export { type AppSubject, readAppSubject } from './create/input/readAppSubject';
/** @internal */
export { keepClaimTemplates } from './create/keepClaimTemplates';
/** @internal */
export { LABEL_NAME, type SecretObject } from './create/manifests';
/** @internal */
export { enableGitLfs, pullGitIfAbsent } from './create/nginx/htmlContainer';
/** @internal */
export {
  commonOwnership,
  ORIGIN_PREFIX,
  type Ownership,
  readOwnership,
} from './create/ownership';
/** @internal */
export { POD_OPTIONS } from './create/podOptions';
/** @internal */
export { fixForPolicy } from './create/preflight/admissionFindings';
/** @internal */
export { assessPreflight } from './create/preflight/assessPreflight';
/** @internal */
export {
  correctedPods,
  judgedVersion,
  shrinksFirst,
} from './create/preflight/changes';
/** @internal */
export {
  type AllowedSettings,
  checkCompanyRules,
} from './create/preflight/companyRules';
/** @internal */
export {
  afterRefusal,
  isOurs,
  nameObject,
} from './create/preflight/existingObjects';
/** @internal */
export {
  listNeededObjects,
  listNeededRights,
} from './create/preflight/permissions';
/** @internal */
export type {
  AdmissionFacts,
  AdmissionResult,
  CatalogFacts,
  Known,
  NeededRight,
  PreflightFacts,
  StandingObject,
  TriedChange,
} from './create/preflight/PreflightFacts';
/** @internal */
export { appliedOptions } from './create/preflight/rerun';
/** @internal */
export {
  type AppProgress,
  describeProgress,
  type IdentityProgress,
  type ProgressStep,
} from './create/progress';
/** @internal */
export { escapeForYaml } from './create/toYaml';
/** @internal */
export {
  deletionNotice,
  endedByDeletion,
  isShortLived,
  nextDigestAt,
  returnNotice,
} from './deletionNotices';
/** @internal */
export {
  pointBackCommand,
  pointsBackAt,
  splitEntityRefs,
} from './entities/entityLink';
/** @internal */
export { appLink, appPagePath, entityPaths } from './entities/paths';
/** @internal */
export { barePodQueries, type PodQuery } from './entities/podQueries';
/** @internal */
export { findAnnotationErrors } from './entities/readAnnotations';
/** @internal */
export {
  clustersOfEntity,
  explainMissingApps,
  selectAppsForEntity,
  type StatefulSetCandidate,
} from './entities/selectAppsForEntity';
/** @internal */
export { explainApp } from './explainApp';
/** @internal */
export {
  APP_SORT_KEYS,
  appSortValue,
  compareApps,
  hasNoRecentBackup,
  isDataAtRisk,
} from './fleet/query';
/** @internal */
export {
  countOutcomes,
  describeCoverage,
  forecastSortKey,
  worseOutcome,
} from './forecast/cluster';
/** @internal */
export { drainOrder } from './forecast/drainOrder';
/** @internal */
export { forecast, notCheckedByForecast } from './forecast/forecast';
/** @internal */
export { decideGate, isRecovering, parseAcceptance } from './forecast/gate';
/** @internal */
export { describeUnaffected, selectNodes } from './forecast/selectNodes';
/** @internal */
export {
  type AccessRules,
  accessScope,
  limitsLogsOf,
  type NamespaceOwners,
  ownersOfNamespace,
  parseAccessRules,
  parseNamespaceOwners,
} from './input/accessRules';
/** @internal */
export { CONFIG_KEYS } from './input/configKeys';
/** @internal */
export {
  type ConfigProblem,
  describeConfigProblems,
  findConfigProblems,
} from './input/configProblems';
/** @internal */
export { configuredClusters } from './input/configuredClusters';
/** @internal */
export { isCredentialContent, parseCredential } from './input/credentialText';
/** @internal */
export { parseDefaultMetadata } from './input/defaultMetadata';
/** @internal */
export { parseDuration } from './input/duration';
/** @internal */
export {
  FAULT_EFFECTS,
  FaultBoundary,
  type Feature,
  type StartupFault,
  summarizeFault,
} from './input/FaultBoundary';
/** @internal */
export { overriddenSettings, preferOwnSettings } from './input/generatedConfig';
/** @internal */
export { findMisplacedKeys } from './input/misplacedKeys';
/** @internal */
export {
  matchesNamespace,
  namespaceEntryType,
  parseNamespaceList,
  requireNamespaceList,
} from './input/namespaces';
/** @internal */
export { didYouMean, normalizeQuantity, splitList } from './input/text';
/** @internal */
export {
  classifyAdmission,
  isAdmissionOutage,
  isDeniedBy,
  isQuotaExceeded,
} from './kubernetes/admission';
/** @internal */
export { annotateCommand } from './kubernetes/annotateCommand';
/** @internal */
export { NOT_PRUNED } from './kubernetes/argoCd';
/** @internal */
export { parseImageDefaults } from './kubernetes/detect/imageDefaults';
/** @internal */
export {
  auxiliaryValue,
  namesApp,
  requestsInjection,
} from './kubernetes/metadataKeys';
/** @internal */
export { canMount } from './kubernetes/nodeTerms';
/** @internal */
export { parseQuantity } from './kubernetes/parseQuantity';
/** @internal */
export { POD_FIELDS } from './kubernetes/project/podSettings';
/** @internal */
export { RESTARTED_AT } from './kubernetes/project/templateHash';
/** @internal */
export { projectObject } from './kubernetes/projectObject';
/** @internal */
export { isPullStuck } from './kubernetes/pullFailures';
/** @internal */
export { resolveNodeAffinity } from './kubernetes/resolveNodeAffinity';
/** @internal */
export { appUidOf } from './lib/appUid';
/** @internal */
export { CONNECT, connectCommand } from './lib/connectCommand';
/** @internal */
export { withoutStoredOutput } from './lib/containerOutput';
/** @internal */
export { groupBy } from './lib/groupBy';
/** @internal */
export { asRecord, asSentence } from './lib/json';
/** @internal */
export { matchesLabels } from './lib/labels';
/** @internal */
export { memoizeFrozen } from './lib/memoize';
/** @internal */
export { shellCommand } from './lib/shell';
/** @internal */
export { cleanText, escapeMarkdown } from './lib/text';
/** @internal */
export {
  type HeldLogEntry,
  insertLogEntries,
  type LogSource,
  logSourcesOf,
  parseLogLine,
  releaseLogEntries,
  whyContainerEnded,
} from './logs';
/** @internal */
export { isTokenRejection } from './members/consul/aclError';
/** @internal */
export { CONSUL_ENDPOINTS } from './members/consul/CONSUL_ENDPOINTS';
/** @internal */
export {
  type ConsulAnswerFacts,
  parseConsulAnswer,
} from './members/consul/parseConsulAnswer';
/** @internal */
export {
  parseImage,
  resolveImage,
  whyNotVersionStep,
} from './members/consul/versionStep';
/** @internal */
export { isMemberQuery, parseMemberAnswers } from './members/provider';
/** @internal */
export { isWebPath, parseWebPage } from './members/web';
/** @internal */
export * from './model';
/** @internal */
export { SERVICE_PREFIX } from './model/callers';
/** @internal */
export type { DescriptionSource } from './model/replication';
/** @internal */
export {
  certificateNotice,
  nextNotice,
  type Notice,
  TASK_WARNING,
} from './notices';
/** @internal */
export { describeUnknown, listKept, listRemains } from './remains';
/** @internal */
export { showPodsCommand } from './repair/facts/commands';
/** @internal */
export {
  addHostConfirmations,
  NO_ROOM_TO_CONFIRM,
} from './repair/facts/confirmations';
/** @internal */
export { nodesToHear } from './repair/facts/gatherRepairFacts';
/** @internal */
export { RECOVERY_GUIDE_URL } from './repair/facts/recoveryGuide';
/** @internal */
export {
  leaseNameOf,
  planWrites,
  revisionsToRead,
  scopeToRecheck,
  type WriteScope,
} from './repair/judge/dryRuns/planWrites';
/** @internal */
export {
  whyNotAdmitted,
  withDryRuns,
} from './repair/judge/dryRuns/withDryRuns';
/** @internal */
export { judgeDeletion } from './repair/judge/judgeDeletion';
/** @internal */
export { planWithoutSteps } from './repair/judge/planWithoutSteps';
/** @internal */
export { consulImage } from './repair/judge/risks/downgrade';
/** @internal */
export { nextMove } from './repair/nextMove';
/** @internal */
export { lossOfRun } from './repair/operations/quorum/dataLoss';
/** @internal */
export {
  blockedServices,
  reopenedServices,
} from './repair/operations/quorum/steps/clients';
/** @internal */
export {
  type DeadNode,
  findDeadNodes,
  isSameGossipPool,
  type NodesAndMembers,
} from './repair/operations/restore/deadNodes';
/** @internal */
export {
  DEFAULT_KEY_LIMITS,
  fitsInUrl,
  type KeyLimits,
  operationBytes,
  whyNotWritable,
} from './repair/operations/restore/keyWrites';
/** @internal */
export {
  findLeftovers,
  isServed,
  type Leftovers,
} from './repair/operations/restore/leftovers';
/** @internal */
export {
  memoryToRestore,
  memoryToWrite,
  oomKilledSince,
  type ServerMemory,
  whyMemoryIsShort,
  withMemoryCheck,
} from './repair/operations/restore/memory';
/** @internal */
export { planRestore } from './repair/operations/restore/planRestore';
/** @internal */
export { changedNoKey } from './repair/operations/restore/restoreLoss';
/** @internal */
export { checkPodOf } from './repair/operations/settings/upgrade';
/** @internal */
export { isPaced } from './repair/operations/shared/pacedRollout';
/** @internal */
export { awaitsHandBack } from './repair/operations/shared/storageSteps';
/** @internal */
export {
  expiredSnapshots,
  knowsSnapshots,
  unusedSnapshots,
} from './repair/operations/snapshots/expiredSnapshots';
/** @internal */
export {
  planScheduledSet,
  type ScheduledSetPlan,
} from './repair/operations/snapshots/planScheduledSet';
/** @internal */
export {
  outcomeOfSet,
  scheduledSetName,
  scheduledSets,
  SET_SPACING_MS,
  type SetOutcome,
} from './repair/operations/snapshots/scheduledSets';
/** @internal */
export { withAppResources } from './repair/operations/snapshots/staging';
/** @internal */
export {
  lossAtStake,
  typedConsent,
  unacceptedRisks,
  whyNoConsent,
} from './repair/plan/consent';
/** @internal */
export { offerRepairs } from './repair/plan/offerRepairs';
/** @internal */
export { offerVolumeOperations } from './repair/plan/offerVolumeOperations';
/** @internal */
export { progressOf, whyNotForServices } from './repair/plan/pipelines';
/** @internal */
export {
  judgeRecoveries,
  type RecoveryTrial,
  whyNoRecoveryCheck,
} from './repair/plan/recovery/judgeRecoveries';
/** @internal */
export {
  planRecoveries,
  type RecoveryPlan,
} from './repair/plan/recovery/planRecoveries';
/** @internal */
export { revisionToStart } from './repair/plan/revisionToStart';
/** @internal */
export {
  awaitedForService,
  cleanPrefix,
  CONSENT_SECRET,
  type FormConsent,
  isRootPrefix,
  neededRecovery,
  restoreRequest,
} from './repair/plan/templates';
/** @internal */
export { planRepair } from './repair/planRepair';
/** @internal */
export { canRun } from './repair/run/awaitNext';
/** @internal */
export { caveatsOfRun } from './repair/run/describeResult';
/** @internal */
export { describeRun, nameRepair, titleOfRun } from './repair/run/describeRun';
/** @internal */
export { limitRetries } from './repair/run/limitRetries';
/** @internal */
export { undoOf } from './repair/run/undoOf';
/** @internal */
export {
  type Activity,
  emptiedByRestore,
  selectRuns,
  verifiedRebuild,
} from './repair/status/activity';
/** @internal */
export { suggestAfterRun, withWaysForward } from './repair/status/suggestions';
/** @internal */
export { withOperation } from './repair/status/withOperation';
/** @internal */
export {
  canGoWithoutToken,
  consulRightsOf,
  defersTokenCheck,
  usesAcls,
} from './repair/steps/aclPermissions';
/** @internal */
export {
  CONSUL_RIGHTS,
  VOLUME_ACCESS,
} from './repair/steps/definitions/permissions';
/** @internal */
export {
  configCheckSpec,
  readConfigCheck,
} from './repair/steps/objects/configCheck';
/** @internal */
export {
  preparedClaim,
  recreatedManifest,
  type SetManifest,
} from './repair/steps/objects/manifests';
/** @internal */
export { NO_SIDECARS } from './repair/steps/objects/noSidecars';
/** @internal */
export type { KnownApp } from './repair/steps/objects/ownMetadata';
/** @internal */
export {
  LABEL_RESCUE,
  podOfAction,
  rehearsalPod,
  SCRATCH_DATA_PATH,
  SCRATCH_MINUTES,
} from './repair/steps/objects/scratchPods';
/** @internal */
export {
  claimForVolume,
  type NewClaim,
  restoredMetadata,
  type VolumeSpec,
} from './repair/steps/objects/swapClaims';
/** @internal */
export {
  harmlessProbes,
  type TemporaryPod,
} from './repair/steps/objects/temporaryPod';
/** @internal */
export { canStopWaiting, isForwardOnly, stepOf } from './repair/steps/progress';
/** @internal */
export { rbacOf } from './repair/steps/STEPS';
/** @internal */
export {
  type BorrowedField,
  type ManagedMeta,
  recordManagers,
  returnField,
  returnTemplate,
} from './repair/steps/writes/fieldManagers';
/** @internal */
export { handOver } from './repair/steps/writes/handOver';
/** @internal */
export type { DryRuns, PlannedWrite } from './repair/steps/writes/PlannedWrite';
/** @internal */
export { needsQuotas } from './repair/steps/writes/quotas';
/** @internal */
export {
  acceptedLossPatch,
  expansionPatch,
  finalizersPatch,
  patchOf,
  schedulePatch,
  type PatchRequest,
  pauseRolloutsPatch,
  selectorPatch,
  specPatch,
  strategyPatch,
  type VolumeChange,
  volumePatch,
  wakePatch,
} from './repair/steps/writes/requests';
/** @internal */
export {
  changedSpec,
  type RawSet,
  type RawTemplate,
  replicaClaimManifests,
  replicaPod,
  templateOfRevision,
} from './repair/steps/writes/setChanges';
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
export { grantFix } from './setup/grantFix';
/** @internal */
export type { SetupCredential } from './setup/grants';
/** @internal */
export { planSetupAccess, type SetupScope } from './setup/planAccess';
/** @internal */
export { describeExpiry } from './setup/tokenExpiry';
/** @internal */
export { STATUS_MARK, UNKNOWN_SINCE_MARK } from './timeline/appTracks';
/** @internal */
export {
  type Action,
  describeAction,
  describeRepair,
} from './timeline/describeAction';
/** @internal */
export { nextTimeline } from './timeline/nextTimeline';
/** @internal */
export { recoveryNotice } from './timeline/recoveryNotice';
/** @internal */
export type { TimelineChange, TimelineMarks } from './timeline/Track';
