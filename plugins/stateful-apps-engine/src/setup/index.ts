export * from './assessSetup';
export * from './facts';
export * from './planAccess';
