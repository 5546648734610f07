export * from './accessStep';
export * from './Check';
export * from './evidence';
export * from './firstVerdict';
export * from './nextStep';
export * from './personStep';
export * from './reachStep';
