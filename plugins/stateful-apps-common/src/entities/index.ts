export * from './appPagePath';
export * from './EntityLike';
export * from './entityPaths';
export * from './explainMissingApps';
export * from './parseStatefulSetAnnotation';
export * from './pointBackCommand';
export * from './pointsBackAt';
export * from './selectAppsForEntity';
