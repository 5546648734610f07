/**
 * Cluster fixtures for tests and the dev app, create requests that cover every
 * option, and the functions that only tests call from outside the engine.
 *
 * @packageDocumentation
 */
export * from './__fixtures__';
export * from './create/__testUtils__';
export * from './operations/__testUtils__';
export * from './__testUtils__/underSource';
export { assessApp } from './status/assessApp';
export { createContext } from './status/createContext';
export { fittingNodes } from './status/placement/scheduler';
