export * from './ActionContext';
export * from './isOutcomeUnknown';
export * from './perform';
export { checkRebuildPath } from './proveCopy';
export * from './serverNow';
export * from './takeBack';
export * from './TakenBackError';
export * from './UnfinishedError';
