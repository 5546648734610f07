export * from './cluster';
export * from './drainOrder';
export { forecast, notCheckedByForecast } from './forecast';
export * from './gate';
export * from './selectNodes';
