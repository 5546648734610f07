export * from './describedEntity';
export * from './diff';
export {
  changesPods,
  fitManifests,
  fitRequest,
  spareFilledVolumes,
} from './existing/fitToApp';
export * from './existing/keepOmitted';
export * from './existing/keptClaims';
export { type ExistingApp, readOptions } from './existing/readOptions';
export * from './existing/resolveUpdate';
export * from './input/readAppSubject';
export * from './keepClaimTemplates';
export * from './ownership';
export { fixForPolicy } from './preflight/admissionFindings';
export * from './preflight/assessPreflight';
export {
  correctedPods,
  judgedVersion,
  shrinksFirst,
} from './preflight/changes';
export * from './preflight/companyRules';
export { afterRefusal } from './preflight/existingObjects';
export { listNeededObjects, listNeededRights } from './preflight/permissions';
export * from './preflight/PreflightFacts';
export { appliedOptions } from './preflight/rerun';
