export * from './explainApp';
