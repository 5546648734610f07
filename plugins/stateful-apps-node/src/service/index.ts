export * from './BackupsService';
export * from './StatefulAppsService';
export * from './statefulAppsServiceRef';
