export * from './adminNotices';
export * from './digests';
export type {
  AlertCase,
  AlertRule,
  Finding,
  Notice,
  ScheduleReport,
} from './Finding';
export * from './notices';
export {
  isInOutage,
  keysAlert,
  protectionAlert,
  scheduleAlert,
  storeAlert,
  toolAlert,
} from './protectionNotices';
export { testAlert } from './testNotices';
