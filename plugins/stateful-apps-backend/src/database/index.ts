export * from './appColumns';
export * from './CommitGroup';
export * from './freeBytes';
export * from './inParts';
export * from './isInMemory';
export * from './isSqlite';
export * from './openDatabase';
export * from './OutageLog';
export { readTogether } from './readTogether';
