import { createRequire } from 'node:module';

const require = createRequire(import.meta.url);
// Enables TypeScript imports, as Backstage's CLI does.
require('@backstage/cli-node/config/nodeTransform.cjs');

/** The Consul endpoints that the gateway queries, by operation. */
export const {
  CONSUL_ENDPOINTS,
} = require('../../plugins/stateful-apps-engine/src/probe/consul/CONSUL_ENDPOINTS.ts');
