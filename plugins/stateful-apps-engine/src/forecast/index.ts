export * from './cluster';
export * from './drainOrder';
export * from './forecast';
export * from './gate';
export * from './selectNodes';
