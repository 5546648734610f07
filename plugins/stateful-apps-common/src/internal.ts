// What this project's own packages need beyond index.ts. Any release may change it.
// The tag on each statement keeps it out of the published types and the API report.

/** @internal */
export * from './annotations';
/** @internal */
export * from './api/ApiClient';
/** @internal */
export * from './api/routes';
/** @internal */
export * from './backups/backupTime';
/** @internal */
export * from './backups/defaultBackup';
/** @internal */
export * from './backups/describeChanges';
/** @internal */
export * from './backups/keyWrites';
/** @internal */
export * from './backups/schedule';
/** @internal */
export * from './backups/withoutNames';
/** @internal */
export * from './create/addedMetadata';
/** @internal */
export * from './create/address';
/** @internal */
export * from './create/buildApp';
/** @internal */
export * from './create/buildObjects';
/** @internal */
export {
  defaultsFor,
  recordDefaults,
  recordedDefaults,
  withDefaults,
} from './create/companyDefaults';
/** @internal */
export * from './create/consul/agentOptions';
/** @internal */
export * from './create/consul/clientAccess';
/** @internal */
export * from './create/consul/formatMembers';
/** @internal */
export * from './create/consul/layout';
/** @internal */
export * from './create/consul/options';
/** @internal */
export * from './create/consul/secrets';
/** @internal */
export * from './create/consul/statefulSet';
/** @internal */
export * from './create/defaultImages';
/** @internal */
export * from './create/input/checkGit';
/** @internal */
export * from './create/input/checkHtml';
/** @internal */
export * from './create/input/checkNames';
/** @internal */
export * from './create/input/checkPages';
/** @internal */
export * from './create/input/checkPodSettings';
/** @internal */
export * from './create/input/convertInput';
/** @internal */
export * from './create/input/fields';
/** @internal */
export * from './create/input/givenInputs';
/** @internal */
export * from './create/input/inputSchemas';
/** @internal */
export * from './create/input/parse';
/** @internal */
export * from './create/input/requestSchema';
/** @internal */
export * from './create/inputTypes';
/** @internal */
export * from './create/manifests';
/** @internal */
export * from './create/nginx/htmlContainer';
/** @internal */
export * from './create/nginx/options';
/** @internal */
export * from './create/nginx/pages';
/** @internal */
export * from './create/podOptions';
/** @internal */
export * from './create/progress';
/** @internal */
export * from './create/secretCommand';
/** @internal */
export * from './create/toYaml';
/** @internal */
export * from './entities/entityLink';
/** @internal */
export * from './entities/parseStatefulSetAnnotation';
/** @internal */
export * from './entities/paths';
/** @internal */
export * from './entities/readAnnotations';
/** @internal */
export * from './fleet/query';
/** @internal */
export * from './input/accessRules';
/** @internal */
export * from './input/configKeys';
/** @internal */
export * from './input/configProblems';
/** @internal */
export * from './input/configuredClusters';
/** @internal */
export * from './input/credentialText';
/** @internal */
export * from './input/defaultMetadata';
/** @internal */
export * from './input/duration';
/** @internal */
export * from './input/FaultBoundary';
/** @internal */
export * from './input/generatedConfig';
/** @internal */
export * from './input/misplacedKeys';
/** @internal */
export * from './input/namespaces';
/** @internal */
export * from './input/text';
/** @internal */
export * from './kubernetes/admission';
/** @internal */
export * from './kubernetes/annotateCommand';
/** @internal */
export * from './kubernetes/argoCd';
/** @internal */
export * from './kubernetes/detect/consul/completeApp';
/** @internal */
export * from './kubernetes/detect/consul/hcl';
/** @internal */
export * from './kubernetes/detect/detectApp';
/** @internal */
export { parseImageDefaults } from './kubernetes/detect/imageDefaults';
/** @internal */
export * from './kubernetes/detect/knownImages';
/** @internal */
export * from './kubernetes/detect/shellWords';
/** @internal */
export * from './kubernetes/detect/web';
/** @internal */
export * from './kubernetes/detect/workload';
/** @internal */
export * from './kubernetes/nodeTerms';
/** @internal */
export * from './kubernetes/parseQuantity';
/** @internal */
export * from './kubernetes/project/patroni';
/** @internal */
export * from './kubernetes/project/pod';
/** @internal */
export * from './kubernetes/project/podSettings';
/** @internal */
export * from './kubernetes/project/podVolumes';
/** @internal */
export * from './kubernetes/project/separation';
/** @internal */
export { parseLostAt } from './kubernetes/project/snapshots';
/** @internal */
export * from './kubernetes/project/statefulSet';
/** @internal */
export * from './kubernetes/project/templateHash';
/** @internal */
export * from './kubernetes/projectObject';
/** @internal */
export * from './kubernetes/pullFailures';
/** @internal */
export * from './kubernetes/resolveNodeAffinity';
/** @internal */
export * from './kubernetes/storageDrivers';
/** @internal */
export * from './kubernetes/veleroScope';
/** @internal */
export * from './kubernetes/bucketLocation';
/** @internal */
export * from './lib/appUid';
/** @internal */
export * from './lib/connectCommand';
/** @internal */
export * from './lib/containerOutput';
/** @internal */
export * from './lib/format';
/** @internal */
export * from './lib/groupBy';
/** @internal */
export * from './lib/json';
/** @internal */
export * from './lib/labels';
/** @internal */
export * from './lib/majority';
/** @internal */
export * from './lib/memoize';
/** @internal */
export * from './lib/metadataKeys';
/** @internal */
export * from './lib/shell';
/** @internal */
export * from './lib/text';
/** @internal */
export * from './members/consul/ConsulOperation';
/** @internal */
export * from './members/consul/durations';
/** @internal */
export * from './members/consul/serverCount';
/** @internal */
export * from './members/consul/values';
/** @internal */
export * from './members/consul/versionStep';
/** @internal */
export * from './members/consul/voterProbe';
/** @internal */
export * from './members/provider';
/** @internal */
export * from './model';
/** @internal */
export * from './model/callers';
/** @internal */
export * from './operations/caveats';
/** @internal */
export * from './operations/changesNothing';
/** @internal */
export * from './operations/consent';
/** @internal */
export * from './operations/describeRun';
/** @internal */
export * from './operations/lossOfRun';
/** @internal */
export * from './operations/objects/configCheck';
/** @internal */
export * from './operations/objects/handOver';
/** @internal */
export * from './operations/objects/noSidecars';
/** @internal */
export * from './operations/objects/replicaPod';
/** @internal */
export * from './operations/objects/temporarySpec';
/** @internal */
export * from './operations/definitions/OperationDefinition';
/** @internal */
export * from './operations/definitions/OPERATIONS';
/** @internal */
export * from './operations/definitions/parameters';
/** @internal */
export { isQuorumRepair, isRestore } from './operations/definitions/recoveries';
/** @internal */
export {
  ordinalOfClaim,
  setNameOf,
  snapshotOrdinals,
} from './operations/definitions/snapshots';
/** @internal */
export * from './operations/progress';
/** @internal */
export * from './operations/recoveryGuide';
/** @internal */
export * from './operations/scheduleAnnotation';
/** @internal */
export * from './operations/statements';
/** @internal */
export * from './operations/templates';
/** @internal */
export * from './operations/undoOf';
/** @internal */
export * from './remains';
/** @internal */
export * from './restoreTests/engines';
/** @internal */
export * from './restoreTests/TestEngine';
/** @internal */
export * from './setup/grantFix';
/** @internal */
export * from './setup/grants';
/** @internal */
export * from './setup/tokenExpiry';
/** @internal */
export * from './lib/timestamps';
/** @internal */
export * from './views/containerDirectory';
/** @internal */
export * from './views/dataSurvival';
/** @internal */
export * from './views/isDataQueried';
/** @internal */
export * from './views/sentView';
/** @internal */
export * from './views/summarizeApp';
/** @internal */
export * from './views/volumeText';
/** @internal */
export { SNAPSHOT_DRIVERS } from './kubernetes/snapshotDrivers';
/** @internal */
export { repositoryOf } from './kubernetes/detect/imageDefaults';
