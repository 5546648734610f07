export * from './CreateSettings';
export * from './readCreateSettings';
export * from './namespacesInDecision';
export * from './listTargets';
