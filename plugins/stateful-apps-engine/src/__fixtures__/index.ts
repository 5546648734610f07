export * from './backups';
export * from './FIXTURE_NAMES';
export * from './FixtureName';
export * from './loadFixture';
export * from './loadManifest';
export * from './manyIdentities';
export * from './memberInputs';
