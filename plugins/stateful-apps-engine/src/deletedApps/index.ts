export * from './deletionNotices';
