export * from './adminNotices';
export * from './notices';
