export * from './TrendRecorder';
export * from './TrendsService';
export * from './TrendTable';
