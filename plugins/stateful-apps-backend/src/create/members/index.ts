export * from './askConsulMembers';
export * from './askConsulVoters';
export type { ServerCommandRequest } from './askServers';
