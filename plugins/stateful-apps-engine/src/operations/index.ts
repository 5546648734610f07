export { showPodsCommand } from './facts/commands';
export {
  addHostConfirmations,
  NO_ROOM_TO_CONFIRM,
} from './facts/confirmations';
export { nodesToHear } from './facts/gatherRepairFacts';
export * from './judge/dryRuns/planWrites';
export * from './judge/dryRuns/withDryRuns';
export * from './judge/judgeDeletion';
export * from './judge/planWithoutSteps';
export { consulImage } from './judge/risks/downgrade';
export * from './plan/consent';
export * from './plan/pipelines';
export { factsNeededBy, planRepair } from './plan/planRepair';
export * from './plan/recovery/judgeRecoveries';
export * from './plan/recovery/planRecoveries';
export * from './plan/revisionToStart';
export {
  blockedServices,
  reopenedServices,
} from './planners/quorum/steps/clients';
export * from './planners/restore/deadNodes';
export * from './planners/restore/leftovers';
export * from './planners/restore/memory';
export * from './planners/restore/planRestore';
export { checkPodOf } from './planners/settings/upgrade';
export { isPaced } from './planners/shared/pacedRollout';
export { awaitsHandBack } from './planners/shared/storageSteps';
export {
  expiredSnapshots,
  knowsSnapshots,
  unusedSnapshots,
} from './planners/snapshots/expiredSnapshots';
export * from './planners/snapshots/planScheduledSet';
export * from './planners/snapshots/scheduledSets';
export { withAppResources } from './planners/snapshots/staging';
export { canRun } from './run/awaitNext';
export * from './run/limitRetries';
export { nextMove } from './run/nextMove';
export * from './status/activity';
export { suggestAfterRun, withWaysForward } from './status/suggestions';
export * from './status/withOperation';
export * from './steps/aclPermissions';
export { VOLUME_ACCESS } from './steps/definitions/permissions';
export { preparedClaim, recreatedManifest } from './steps/objects/manifests';
export type { KnownApp } from './steps/objects/ownMetadata';
export * from './steps/objects/readConfigCheck';
export {
  podOfAction,
  rehearsalPod,
  SCRATCH_DATA_PATH,
  SCRATCH_MINUTES,
} from './steps/objects/scratchPods';
export {
  claimForVolume,
  type NewClaim,
  restoredMetadata,
  type VolumeSpec,
} from './steps/objects/swapClaims';
export type { TemporaryPod } from './steps/objects/temporaryPod';
export { joinStep } from './steps/progress';
export { rbacOf } from './steps/STEPS';
export * from './steps/writes/fieldManagers';
export type { DryRuns, PlannedWrite } from './steps/writes/PlannedWrite';
export { needsQuotas } from './steps/writes/quotas';
export {
  acceptedLossPatch,
  expansionPatch,
  finalizersPatch,
  patchOf,
  type PatchRequest,
  pauseRolloutsPatch,
  schedulePatch,
  selectorPatch,
  specPatch,
  strategyPatch,
  type VolumeChange,
  volumePatch,
  wakePatch,
} from './steps/writes/requests';
export { changedSpec, replicaClaimManifests } from './steps/writes/setChanges';
