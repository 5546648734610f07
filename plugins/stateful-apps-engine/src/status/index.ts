export { type Assessment, assessWithClock } from './assessApp';
export * from './causes/sightings';
export {
  chartAccessFix,
  EMPTY_CLUSTER_FIX,
  emptyClusterFix,
  lastRecoveryCheck,
} from './consul/chartAccess';
export { isConsulChart } from './consul/helmChart';
export * from './consul/serverViews/compareServerViews';
export { completedSet } from './createContext';
export { nextHistory } from './history/history';
export * from './history/knownAsOf';
export { isReady, isReturning } from './identityState';
export { isRecordExpired } from './losses/claimRecord';
export { nextClaimRecord } from './losses/findLosses';
export { answerAnnotation } from './losses/settleLoss';
export { findToolCopies } from './losses/toolCopies';
export * from './needsNormalEvents';
export { takesPods } from './placement/placement';
export * from './records/nextLineage';
export * from './records/nextMemberRecord';
export * from './records/nextRaftRecord';
export { catchUpLeftMs } from './replication/patroni';
export { maySelect, selects } from './replication/selectors';
export { canMove, findSiblings, GROUP_LABELS } from './replication/siblings';
export { describeStopping } from './rollout/describeStopping';
export { markedSource } from './source/findSource';
export { THRESHOLDS } from './thresholds';
export { replacementView } from './views/identityViews';
export { hasDataOnClaim } from './volumes/dataLocation';
export * from './volumes/deletedSets';
export * from './volumes/remoteSnapshots';
export * from './volumes/retainedSnapshots';
export { isOfEarlierApp } from './volumes/snapshots';
export { USAGE_LAG_MS } from './volumes/usage';
export { nominatedNode } from './waits/findWait';
export * from './waits/temporaryPod';
