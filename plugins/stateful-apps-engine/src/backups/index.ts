export * from './backupStatus';
export * from './compareState';
export * from './diff';
export * from './gracePeriod';
export { backupBeforeDrop } from './keyDrops';
export { lacksLostData, recoveryOffer, survivingServers } from './loss';
export * from './lossBeforeBackup';
export * from './missingData';
export * from './ownership';
export {
  expiredBackups,
  type RetentionPolicy,
  type RetentionTiers,
} from './retention';
export * from './slots';
export * from './SnapshotState';
