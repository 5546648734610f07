import { createRequire } from 'node:module';

const require = createRequire(import.meta.url);
// By this Node.js takes TypeScript, as in Backstage's own commands.
require('@backstage/cli-node/config/nodeTransform.cjs');

/** What the gateway asks Consul's servers, by the name of each question. */
export const {
  CONSUL_ENDPOINTS,
} = require('../../plugins/stateful-apps-common/src/members/consul/CONSUL_ENDPOINTS.ts');
