/**
 * Cluster fixtures for tests and the dev app, and create requests that cover
 * every option.
 *
 * @packageDocumentation
 */
export * from './__fixtures__';
export * from './create/__testUtils__';
export * from './operations/__testUtils__';
export * from './__testUtils__/underSource';
