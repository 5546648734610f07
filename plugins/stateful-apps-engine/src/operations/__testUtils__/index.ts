export { isDeclared } from './isDeclared';
export * from './approvedRun';
export * from './quorumLostInputs';
export * from './runOf';
export { withSnapshots } from './withSnapshots';
