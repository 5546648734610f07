export * from './backupStatus';
export * from './compareState';
export * from './diff';
export * from './gracePeriod';
export { backupBeforeDrop } from './keyDrops';
export { recoveryOffer, survivingServers } from './loss';
export { marksOfBackup, marksOfUpload } from './lossBeforeBackup';
export * from './missingData';
export * from './ownership';
export { originOf, placeRestored } from './placeBackup';
export {
  expiredBackups,
  type RetentionPolicy,
  type RetentionTiers,
} from './retention';
export * from './slots';
export * from './SnapshotState';
