export * from './detect';
export * from './parseQuantity';
export * from './projectObject';
export * from './resolveNodeAffinity';
