export * from './podQueries';
export * from './selectAppsForEntity';
