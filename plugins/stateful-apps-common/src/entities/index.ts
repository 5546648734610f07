export * from './appPagePath';
export * from './EntityLike';
export * from './entityPaths';
export * from './explainMissingApps';
export * from './parseStatefulSetAnnotation';
export * from './pointBackCommand';
export * from './pointsBackAt';
export { findAnnotationErrors } from './readAnnotations';
export * from './selectAppsForEntity';
