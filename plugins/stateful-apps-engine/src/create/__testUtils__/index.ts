export * from './createCases';
export * from './pairwise';
