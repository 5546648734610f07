export * from './appTracks';
export * from './describeAction';
export * from './nextTimeline';
export * from './recoveryNotice';
export * from './Track';
