export * from './configProblems';
export * from './namespaces';
export { didYouMean, normalizeQuantity, splitList } from './text';
