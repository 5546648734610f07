export * from './diff';
export * from './loss';
export * from './ownership';
export * from './retention';
export * from './schedule';
