export * from './createCreationRouter';
export * from './createRepairRouter';
export * from './createRouter';
export * from './createTrendsRouter';
