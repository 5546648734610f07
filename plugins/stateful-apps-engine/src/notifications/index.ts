export * from './adminNotices';
export * from './digests';
export * from './Finding';
export * from './notices';
export * from './protectionNotices';
