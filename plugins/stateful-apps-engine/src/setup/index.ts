export * from './assessSetup';
export * from './facts';
export { planSetupAccess, type SetupScope } from './planAccess';
