export { assessTestAlert, describeUndelivered } from './assessAlerts';
export * from './assessSetup';
export * from './facts';
export { planSetupAccess, type SetupScope } from './planAccess';
