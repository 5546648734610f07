export { STATUS_MARK, UNKNOWN_SINCE_MARK } from './appTracks';
export * from './describeAction';
export * from './nextTimeline';
export * from './recoveryNotice';
export type { TimelineChange, TimelineMarks } from './Track';
