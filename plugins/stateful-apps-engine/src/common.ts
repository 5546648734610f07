// The engine's one import of -common.
export * from '@stateful-apps/backstage-plugin-common/internal';
