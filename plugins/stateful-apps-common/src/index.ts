/**
 * The domain of stateful apps: what is kept of Kubernetes and of members'
 * answers, and what is concluded from it. Pure: no input or output, no clock.
 *
 * @packageDocumentation
 */
export { advise } from './advise/advise';
export { countAdvice } from './advise/countAdvice';
export {
  ANNOTATION_ACCEPTED_LOSS,
  ANNOTATION_BACKUP_SCHEDULE,
  ANNOTATION_CATALOG_INFO,
  ANNOTATION_CONTAINER,
  ANNOTATION_CREATED_BY,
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
} from './annotations';
export { assessApp } from './assess/assessApp';
export { completedSet } from './assess/completedSet';
export { type NextHistory, nextHistory } from './assess/history';
export { nextRaftRecord } from './assess/consul/history/nextRaftRecord';
export { replacementView } from './assess/identities/replacementView';
export { knownAsOf } from './assess/knownAsOf';
export { takesPods } from './assess/places/takesPods';
export {
  type SentAppView,
  type SentIdentityView,
  sentView,
  type SentVolumeView,
  wholeView,
} from './assess/sentView';
export { compareServerViews } from './assess/consul/serverViews/compareServerViews';
export { summarizeApp } from './assess/summarizeApp';
export { THRESHOLDS } from './assess/thresholds';
export {
  compareRestored,
  diffKeys,
  type KeySelection,
  type RecordDigest,
  type RestoreComparison,
  type SnapshotDigest,
} from './backups/diff';
export {
  lossBeforeBackup,
  recoveryOffer,
  survivingServers,
} from './backups/loss';
export { isForeignBackup } from './backups/ownership';
export { expiredBackups, type RetentionPolicy } from './backups/retention';
export {
  type BackupSchedule,
  backupStatusOf,
  nextBackupAttempt,
  parseBackupSchedule,
} from './backups/schedule';
export { CONSUL_ENDPOINTS } from './members/consul/CONSUL_ENDPOINTS';
export type { ConsulOperation } from './members/consul/ConsulOperation';
export {
  type ConsulAnswer,
  type ConsulAnswerFacts,
  parseConsulAnswer,
} from './members/consul/parseConsulAnswer';
export { buildApp } from './create/buildApp';
export { buildSecret } from './create/buildSecret';
export { checkAppName } from './create/input/checkNames';
export { checkEntityRef } from './create/checks/checkEntityRef';
export { checkGitRef } from './create/checks/checkGitRef';
export { checkGitRepository } from './create/input/checkGit';
export { checkHtml } from './create/checks/checkHtml';
export { checkImageReference } from './create/checks/checkImageReference';
export { checkNamespaceName } from './create/checks/checkNamespaceName';
export { checkObjectName } from './create/checks/checkObjectName';
export { checkQuantity } from './create/input/checkPodSettings';
export { checkTopologyKey } from './create/checks/checkTopologyKey';
export { buildConsulApp } from './create/consul/buildConsulApp';
export { reloadCommand } from './create/consul/reloadCommand';
export {
  type ConsulChoices,
  resolveConsulOptions,
} from './create/consul/options';
export { describedEntity } from './create/describedEntity';
export { diffObject } from './create/diff/diffObject';
export type { ClaimInput } from './create/input/ClaimInput';
export type { ConsulInput } from './create/input/types';
export { consulInputSchema } from './create/input/inputSchemas';
export { createAppRequestSchema } from './create/input/requestSchema';
export type { CreateInput } from './create/input/CreateInput';
export type { NginxInput } from './create/input/NginxInput';
export { nginxInputSchema } from './create/input/nginxInputSchema';
export { parseConsulInput } from './create/input/parseConsulInput';
export { parseCreateAppRequest } from './create/input/parseCreateAppRequest';
export { parseNginxInput } from './create/input/parseNginxInput';
export { type AppSubject, readAppSubject } from './create/input/readAppSubject';
export { keepClaimTemplates } from './create/keepClaimTemplates';
export type {
  AppManifests,
  KubernetesObject,
  NamedObject,
  SecretNeed,
  SecretObject,
} from './create/manifests';
export {
  LABEL_INSTANCE,
  LABEL_MANAGED_BY,
  LABEL_NAME,
  MANAGED_BY,
} from './create/marks';
export { buildNginxApp } from './create/nginx/buildNginxApp';
export {
  type NginxChoices,
  resolveNginxOptions,
} from './create/nginx/options';
export { commonOwnership } from './create/ownership/commonOwnership';
export { ORIGIN_PREFIX } from './create/ownership/ORIGIN_PREFIX';
export {
  type Ownership,
  readOwnership,
} from './create/ownership';
export { afterRefusal } from './create/preflight/afterRefusal';
export { assessPreflight } from './create/preflight/assessPreflight';
export { judgedVersion } from './create/preflight/changes';
export { isOurs } from './create/preflight/isOurs';
export { listNeededObjects } from './create/preflight/listNeededObjects';
export { listNeededRights } from './create/preflight/permissions';
export { nameObject } from './create/preflight/nameObject';
export type { NeededRight } from './create/preflight/NeededRight';
export type {
  AdmissionFacts,
  AdmissionResult,
  CatalogFacts,
  Known,
  PreflightFacts,
  StandingObject,
  TriedChange,
} from './create/preflight/PreflightFacts';
export type {
  AppProgress,
  IdentityProgress,
  ProgressStep,
  StepProgress,
} from './create/progress/AppProgress';
export { describeProgress } from './create/progress/describeProgress';
export { formatMembers } from './create/consul/formatMembers';
export { type RenderedFile, renderYaml } from './create/render/renderYaml';
export { appPagePath } from './entities/appPagePath';
export type { EntityLike } from './entities/EntityLike';
export { type EntityPaths, entityPaths } from './entities/paths';
export { explainMissingApps } from './entities/selectAppsForEntity';
export {
  type ParsedStatefulSetAnnotation,
  parseStatefulSetAnnotation,
  type StatefulSetReference,
} from './entities/parseStatefulSetAnnotation';
export { pointBackCommand } from './entities/pointBackCommand';
export { pointsBackAt } from './entities/entityLink';
export { findAnnotationErrors } from './entities/readAnnotations';
export {
  type EntityApps,
  selectAppsForEntity,
  type StatefulSetCandidate,
} from './entities/selectAppsForEntity.part';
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
export { forecast } from './forecast/forecast.part';
export {
  type ConfigProblem,
  describeConfigProblems,
  findConfigProblems,
} from './input/configProblems';
export {
  matchesNamespace,
  namespaceEntryType,
  parseNamespaceList,
} from './input/namespaces';
export { didYouMean, normalizeQuantity, splitList } from './input/text';
export type { AppDetector } from './kubernetes/detect/AppDetector';
export { consulDetector } from './kubernetes/detect/consul/detector';
export { APP_DETECTORS, detectApp } from './kubernetes/detect/detectApp';
export type {
  ProbeQuestion,
  TemplateContainer,
  TemplateProbe,
} from './kubernetes/detect/templateContainer';
export { webDetector } from './kubernetes/detect/web';
export { parseQuantity } from './kubernetes/parseQuantity';
export { projectObject } from './kubernetes/projectObject';
export { resolveNodeAffinity } from './kubernetes/resolveNodeAffinity';
export { matchesLabels } from './labels/matchesLabels';
export {
  type ParsedLabelSelector,
  parseLabelSelector,
} from './lib/labels';
export { insertLogEntries } from './logs/insertLogEntries';
export { type LogSource, logSourcesOf } from './logs';
export { parseLogLine } from './logs/parseLogLine';
export { type HeldLogEntry, releaseLogEntries } from './logs/releaseLogEntries';
export { whyContainerEnded } from './logs/whyContainerEnded';
export * from './model';
export {
  type NextNotice,
  nextNotice,
  type NoticeCase,
} from './notices';
export type { Notice } from './notices/Notice';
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
  statefulAppsSnapshotDownloadPermission,
} from './permissions';
export { cleanText } from './lib/text';
export { escapeMarkdown } from './raw/escapeMarkdown';
export {
  canGoWithoutToken,
  CONSUL_RIGHTS,
  type ConsulRight,
  consulRightsOf,
} from './repair/consul/aclPermissions';
export { describeRun } from './repair/describeRun';
export { usesAcls } from './repair/facts/usesAcls';
export { lossOfRun } from './repair/lossOfRun';
export { isForwardOnly } from './repair/moves/isForwardOnly';
export { nameRepair } from './repair/nameRepair';
export { nextMove } from './repair/nextMove';
export { nodesToHear } from './repair/nodesToHear';
export { offerRepairs } from './repair/offerRepairs';
export { planRepair } from './repair/planRepair.part';
export { planRestore } from './repair/restore/planRestore';
export { whyNoConsent } from './repair/consent';
export { shellCommand } from './lib/shell';
export { type Action, describeAction } from './timeline/describeAction';
export { describeRepair } from './timeline/describeRepair';
export { type NextTimeline, nextTimeline } from './timeline/nextTimeline';
export type { TimelineChange } from './timeline/TimelineChange';
export type { TimelineMarks } from './timeline/TimelineMarks';
export { isWebPath } from './web/isWebPath';
export {
  parseWebPage,
  type WebAnswer,
  type WebAnswerFacts,
} from './members/web';
