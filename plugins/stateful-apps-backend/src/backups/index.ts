export * from './createBackups';
export { createBackupRouter } from './router';
export { BackupStatuses } from './runs/BackupStatuses';
export { readBackupSettings } from './settings';
export { BackupRuns } from './runs/BackupRuns';
